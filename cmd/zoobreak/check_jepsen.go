package main

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/jepsenmodels"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// checkJepsen checks a Jepsen history against models, or with checkers of our own histories if any of those is named.
func (r *recorded) checkJepsen(c *cobra.Command, f checkFlags) error {
	h := r.jepsen
	if slices.ContainsFunc(f.models, func(name string) bool { return !models.Has(name) }) {
		return r.checkConverted(c, f)
	}
	if err := h.RegisterLookalike(); err != nil && len(f.models) == 0 && f.initial == "" {
		return r.notUnderstood(c, err.Error()+". If it is a history of registers, name its --model")
	}
	asRead := slices.Clone(h.Ops)
	keysErr := h.ChooseKeys(f.keys)
	if r.notes = h.Notes; keysErr != nil {
		return r.notUnderstood(c, keysErr.Error())
	}
	report, err := models.Check(h, f.models, f.initial)
	if err != nil {
		return usage("%v", err)
	}
	if r.notes = append(r.notes, report.Notes...); report.NotUnderstood != "" {
		return r.notUnderstood(c, cmp.Or(r.otherWorkload(f), report.NotUnderstood))
	}
	o := &outcome.Outcome{Checks: append([]outcome.Check{}, report.Checks...), Ops: r.operations()}
	judge.Settle(o, judge.Needs{})
	if o.Verdict == outcome.Vacuous && len(h.Ops) == 0 {
		o.Reason = "it has no client operations"
	}
	if o.Verdict == outcome.Fail && f.keys == nil && passesWithKeys(asRead, f) {
		r.notes = append(r.notes, "it passes with --keys, which reads each value as [key value] and checks each key by itself")
	}
	return r.report(c, o)
}

// passesWithKeys reports whether the operations, as they were read, pass with --keys. It changes them.
func passesWithKeys(ops []jepsen.Op, f checkFlags) bool {
	h, keyed := &jepsen.History{Ops: ops}, true
	if h.ChooseKeys(&keyed) != nil {
		return false
	}
	report, err := models.Check(h, f.models, f.initial)
	if err != nil || report.NotUnderstood != "" {
		return false
	}
	o := &outcome.Outcome{Checks: report.Checks}
	judge.Settle(o, judge.Needs{})
	return o.Verdict == outcome.Pass
}

func (r *recorded) checkConverted(c *cobra.Command, f checkFlags) error {
	if err := r.convertJepsen(f); err != nil {
		return err
	}
	judges, err := r.judges(f.models)
	if err != nil {
		return err
	}
	r.notes = r.jepsen.Notes
	for i := range r.log.Ops {
		if op := &r.log.Ops[i]; !understood(op) {
			from := r.jepsenOp(op.Call)
			return r.notUnderstood(c, fmt.Sprintf("the named checkers do not know :%s (line %d)", from.F, from.Line))
		}
	}
	return r.check(c, judges)
}

// convertJepsen sets the log.
func (r *recorded) convertJepsen(f checkFlags) (err error) {
	if f.keys != nil || f.initial != "" {
		return usage("--keys and --initial cannot be combined with --out, or with a --model other than %s", strings.Join(models.Names(), ", "))
	}
	if r.log, err = edn.Read(bytes.NewReader(r.text)); err != nil {
		return usage("%s: %v", r.file, err)
	}
	return nil
}

// jepsenOp returns the client's operation that was called at a position, or nil.
func (r *recorded) jepsenOp(call uint64) *jepsen.Op {
	if i := slices.IndexFunc(r.jepsen.Ops, func(op jepsen.Op) bool { return op.Call == call }); i >= 0 {
		return &r.jepsen.Ops[i]
	}
	return nil
}

// maxConcurrent limits the context that is listed with a finding.
const maxConcurrent = 10

// listJepsen lists the operations that a finding cites, and those that were concurrent with the last of them.
func (r *recorded) listJepsen(b *strings.Builder, f outcome.Finding) {
	var last *jepsen.Op
	for _, call := range f.Evidence {
		if op := r.jepsenOp(call); op != nil && (last == nil || op.To > last.To) {
			last = op
		}
	}
	concurrent := 0
	for i := 0; last != nil && i < len(r.jepsen.Ops); i++ {
		op := &r.jepsen.Ops[i]
		line := printable.Sprintf("  %-7s  %s", op.Outcome.String(), op.String())
		switch {
		case slices.Contains(f.Evidence, op.Call):
			fmt.Fprintf(b, "%-78s <- contradiction\n", line)
		case op.Key == last.Key && op.From <= last.To && op.To >= last.From && op.Outcome != jepsen.Fail && concurrent < maxConcurrent:
			concurrent++
			b.WriteString(line + "\n")
		}
	}
}
