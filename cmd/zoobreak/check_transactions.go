package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// forModels reports whether a flag is given that only other histories than list-append have.
func (f checkFlags) forModels() bool {
	return len(f.models) > 0 || f.keys != nil || f.initial != "" || f.out != ""
}

// levelsOfFiles names the levels at which a recorded history can be checked.
func levelsOfFiles() []string {
	names := isolation.LevelNames()
	for _, l := range isolation.StrongLevels() {
		names = append(names, string(l))
	}
	return names
}

// checkIfTransactions checks a list-append history. Done is false if the text is another kind, and --isolation is not given.
func (r *recorded) checkIfTransactions(c *cobra.Command, f checkFlags) (done bool, err error) {
	level, asked := isolation.Level(f.isolation), c.Flags().Changed("isolation")
	switch {
	case asked && !slices.Contains(levelsOfFiles(), f.isolation):
		return true, usage("--isolation: %q is not among %s", f.isolation, strings.Join(levelsOfFiles(), ", "))
	case slices.Contains(f.models, "list-append"):
		return true, usage("a list-append history needs no --model; name its level with --isolation")
	case asked && f.forModels():
		return true, usage("--isolation cannot be combined with --model, --keys, --initial or --out")
	case !asked && (f.forModels() || !jepsen.MayAppend(r.text)):
		return false, nil
	case ownLine.Match(r.text) || r.isSaved():
		if asked {
			return true, usage("--isolation applies to Elle's list-append histories; a run of zoobreak is checked at the level of its scenario")
		}
		return false, nil
	}
	h, err := jepsen.ReadListAppend(r.text)
	var other *jepsen.OtherWorkloadError
	switch {
	case errors.As(err, &other) && !asked && !other.Appends:
		return false, nil
	case other != nil:
		return true, r.noVerdict(c, other.Error(), other.Operations)
	case err != nil:
		return true, usage("%s: %v", r.file, err)
	}
	r.text = nil // a history of a million transactions has hundreds of megabytes
	return true, r.checkTransactions(c, h, level)
}

func (r *recorded) noVerdict(c *cobra.Command, reason string, operations int) error {
	return r.report(c, &outcome.Outcome{Verdict: outcome.Unknown, Reason: reason, Checks: []outcome.Check{}, Ops: operations})
}

// checkTransactions takes "" for the strict level, and then also names the strongest that holds.
func (r *recorded) checkTransactions(c *cobra.Command, h *jepsen.ListAppend, asked isolation.Level) error {
	r.notes = h.Notes
	operations := len(h.Ops) + len(h.Nemesis)
	txns := &isolation.History{Txns: h.Txns, Name: h.Name}
	found, err := isolation.Check(txns)
	if repeated := new(isolation.RepeatedAppendError); errors.As(err, &repeated) {
		return r.noVerdict(c, fmt.Sprintf("lines %d and %d: %v", h.Ops[repeated.First].Line, h.Ops[repeated.Second].Line, err), operations)
	}
	level, strongest := cmp.Or(asked, isolation.StrictSerializable), found.Strongest()
	if level.OrdersSessions() && h.Unnamed {
		return r.noVerdict(c, "an operation has no :process, so the order of each session is unknown", operations)
	}
	if level.OrdersSessions() {
		found, _ = isolation.CheckSessions(txns, h.Sessions()) // Check has returned any error
	}
	check := transactions.Recorded{History: txns, Origin: func(txn int) (uint64, string) {
		return h.Ops[txn].Call, originOf(&h.Ops[txn])
	}}.Judge(level, found)
	if h.Untimed && strongest == isolation.StrictSerializable {
		strongest = isolation.Serializable
	}
	if h.Untimed && level.OrdersRealTime() && check.Verdict == outcome.Pass {
		check.Reason = "the history has no :invoke, so the real-time order of its transactions is unknown"
		check.Settle()
	}
	if found.Reads > 0 || check.Verdict == outcome.Fail {
		r.strongest = cmp.Or(strongest, "none")
		r.notes = append(r.notes, "the strongest level that holds: "+string(r.strongest))
	}
	if check.Verdict == outcome.Pass {
		r.notes = append(r.notes, notesOnPass(found, h.Untimed)...)
	}
	o := &outcome.Outcome{Checks: []outcome.Check{check}, Ops: operations}
	judge.Settle(o, judge.Needs{})
	return r.report(c, o)
}

// originOf says where a transaction is in its file. The line alone does not, since JSON often has only one.
func originOf(op *jepsen.Op) string {
	text := fmt.Sprintf("process %s, line %d", op.Process, cmp.Or(op.ReturnLine, op.Line))
	if op.Index >= 0 {
		text += fmt.Sprintf(", index %d", op.Index)
	}
	return text
}

// notesOnPass says how much a history that has passed was able to show.
func notesOnPass(found *isolation.Report, untimed bool) (notes []string) {
	if found.Observed == 0 {
		notes = append(notes, "no read saw another transaction's append; check that each :ok has the lists that were read")
	}
	if found.Overlapped == 0 && !untimed {
		notes = append(notes, "no committed transactions overlapped, so their isolation was not put to the test")
	}
	var allowed []string
	for _, a := range found.Anomalies {
		allowed = append(allowed, a.Type.String())
	}
	return append(notes, "anomalies seen that the level allows: "+cmp.Or(strings.Join(allowed, ", "), "none"))
}

// otherWorkload returns why a transactional history that no model has understood is refused, or "" if it is not one.
func (r *recorded) otherWorkload(f checkFlags) string {
	var other *jepsen.OtherWorkloadError
	if _, err := jepsen.ReadListAppend(r.text); len(f.models) > 0 || !errors.As(err, &other) || other.Name == "" {
		return ""
	}
	if other.Name == "rw-register" {
		return other.Error() + ". For strict serializability of reads and writes, use --model multi-register"
	}
	return other.Error()
}

// refuse reports a text that could not be parsed. Elle's histories may lack fields that Jepsen's have, so it may be one of those.
func (r *recorded) refuse(f checkFlags, err error) error {
	return usage("%s: %s", r.file, cmp.Or(r.otherWorkload(f), err.Error()))
}
