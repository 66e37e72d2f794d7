package models

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/jepsen"
)

// part is a model and the operations that it checks.
type part struct {
	*model
	ops []*jepsen.Op
}

// choose gives every operation to a model, or returns an error.
func choose(ops []*jepsen.Op, names []string) (parts []part, err error) {
	if len(names) == 0 {
		return guess(ops)
	}
	var chosen []*model
	for _, name := range names {
		m := named(name)
		if m == nil {
			return nil, fmt.Errorf("there is no model %q", name)
		}
		chosen, parts = append(chosen, m), append(parts, part{m, filter(ops, m.knows)})
	}
	unknown := filter(ops, func(op *jepsen.Op) bool {
		return !slices.ContainsFunc(chosen, func(m *model) bool { return m.knows(op) })
	})
	if len(unknown) > 0 {
		return nil, unknownOps("the model "+strings.Join(names, " with ")+" does not have", unknown)
	}
	return parts, nil
}

// guess checks a lock separately from the data that it protects.
func guess(ops []*jepsen.Op) (parts []part, err error) {
	mutex := named("mutex")
	if locks := filter(ops, mutex.knows); len(locks) > 0 {
		parts = append(parts, part{mutex, locks})
	}
	if ops = filter(ops, func(op *jepsen.Op) bool { return !mutex.knows(op) }); len(ops) == 0 {
		return parts, nil
	}
	closest, unknown := all[0], ops
	for _, m := range all {
		if left := filter(ops, func(op *jepsen.Op) bool { return !m.knows(op) }); len(left) < len(unknown) {
			closest, unknown = m, left
		}
	}
	if len(unknown) == len(ops) {
		return nil, unknownOps("no model has", unknown)
	}
	if len(unknown) > 0 {
		known := ops[slices.IndexFunc(ops, closest.knows)]
		return nil, unknownOps("no model has both :"+known.F+" and", unknown)
	}
	name, err := refine(closest.name, ops)
	return append(parts, part{named(name), ops}), err
}

// refine chooses among models with the same operations by the shape of the values.
func refine(name string, ops []*jepsen.Op) (string, error) {
	switch name {
	case "register", "cas-register":
		if writes := filter(ops, is("write")); len(writes) > 0 && !slices.ContainsFunc(writes, lacksMicroOps) {
			return "multi-register", nil
		}
		if looksVersioned(ops) {
			return "versioned-register", nil
		}
	case "multi-register":
		for _, op := range ops {
			steps, _ := jepsen.Transaction(op.Arg)
			if op.F == "txn" && lacksMicroOps(op) || slices.ContainsFunc(steps, func(s jepsen.MicroOp) bool { return s.F != "read" && s.F != "write" }) {
				return "", fmt.Errorf("line %d is a transaction; %s. For strict serializability of reads and writes, use --model multi-register", op.Line, useElle)
			}
		}
	case "counter":
		return counterOrSet(ops)
	case "queue":
		if slices.ContainsFunc(ops, is("drain")) {
			return "total-queue", nil
		}
	}
	return name, nil
}

const useElle = "of transactional histories only list-append is checked (--isolation); for others use Elle (github.com/jepsen-io/elle)"

func lacksMicroOps(op *jepsen.Op) bool {
	steps, ok := jepsen.Transaction(op.Arg)
	return !ok || len(steps) == 0
}

// counterOrSet goes by the first read. Without one: tests of sets never add an element twice.
func counterOrSet(ops []*jepsen.Op) (string, error) {
	added, repeats := map[string]bool{}, false
	for _, op := range ops {
		if op.F == "add" {
			amount := op.Key + " " + op.Arg.Canonical()
			_, isInteger := op.Arg.Int()
			repeats, added[amount] = repeats || isInteger && added[amount], true
		} else if _, isSet := op.Result.Elements(); op.Outcome == jepsen.OK && isSet {
			return "set", nil
		} else if op.Outcome == jepsen.OK && !op.Result.IsNil() {
			return "counter", nil
		}
	}
	if repeats {
		return "counter", nil
	}
	return "", errors.New("no read shows whether :add is that of a counter or of a set; choose with --model")
}

// unknownOps names each :f with its first line and its count.
func unknownOps(prefix string, ops []*jepsen.Op) error {
	var names []string
	first, count := map[string]int{}, map[string]int{}
	for _, op := range ops {
		if count[op.F]++; count[op.F] == 1 {
			names, first[op.F] = append(names, op.F), op.Line
		}
	}
	const most = 8
	var list []string
	for _, f := range names[:min(len(names), most)] {
		list = append(list, fmt.Sprintf(":%s (line %d, %d in all)", f, first[f], count[f]))
	}
	if len(names) > most {
		list = append(list, fmt.Sprintf("and %d more", len(names)-most))
	}
	text := prefix + " " + strings.Join(list, ", ")
	if count["txn"]+count["transfer"] > 0 || !lacksMicroOps(ops[0]) {
		text += "; " + useElle
	}
	return errors.New(text)
}

func is(f string) func(*jepsen.Op) bool { return func(op *jepsen.Op) bool { return op.F == f } }

func succeeded(op *jepsen.Op) bool { return op.Outcome == jepsen.OK }

func filter(ops []*jepsen.Op, keep func(*jepsen.Op) bool) (kept []*jepsen.Op) {
	for _, op := range ops {
		if keep(op) {
			kept = append(kept, op)
		}
	}
	return kept
}
