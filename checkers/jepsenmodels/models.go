package models

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// model is a data type. Its function checks the operations of one key, and returns an error if it does not
// understand one.
type model struct {
	name    string
	checker string   // the name of its check in results
	ops     []string // each :f that it knows
	initial initialKind
	check   func(c *checker, ops []*jepsen.Op) error
}

// initialKind says what --initial may be.
type initialKind uint8

const (
	noInitial initialKind = iota
	integerInitial
	anyInitial // any value, or the word "any"
)

var all = []*model{
	{"register", "linear-register", strings.Fields("read write"), anyInitial, checkRegister},
	{"cas-register", "linear-register", strings.Fields("read write cas"), anyInitial, checkRegister},
	{"versioned-register", "linear-register", strings.Fields("read write cas"), anyInitial, checkVersioned},
	{"linear-register", "linear-register", strings.Fields("read write cas"), anyInitial, checkOwnRegister},
	{"multi-register", "multi-register", strings.Fields("txn read write"), anyInitial, checkMultiRegister},
	{"kv", "kv", strings.Fields("get put append delete cas read write"), anyInitial, checkKV},
	{"mutex", "belief", strings.Fields("acquire release lock unlock"), noInitial, checkMutex},
	{"counter", "counter", strings.Fields("add read"), integerInitial, checkCounter},
	{"set", "set", strings.Fields("add read"), noInitial, checkSet},
	{"queue", "queue", strings.Fields("enqueue dequeue drain"), noInitial, checkQueue},
	{"total-queue", "total-queue", strings.Fields("enqueue dequeue drain"), noInitial, checkTotalQueue},
	{"fifo-queue", "fifo-queue", strings.Fields("enqueue dequeue"), noInitial, checkFIFO},
}

// aliases are the names that other tools use.
var aliases = map[string]string{
	"key-value": "kv", "set-full": "set", "unordered-queue": "queue", "compare-and-set-register": "cas-register",
}

func named(name string) *model {
	for _, m := range all {
		if m.name == name || m.name == aliases[name] {
			return m
		}
	}
	return nil
}

func (m *model) knows(op *jepsen.Op) bool { return slices.Contains(m.ops, op.F) }

// Names returns the name of each model.
func Names() (names []string) {
	for _, m := range all {
		names = append(names, m.name)
	}
	return names
}

// Has reports whether a name is that of a model.
func Has(name string) bool { return named(name) != nil }

// Report is the result of checking a history.
type Report struct {
	Checks []outcome.Check
	Notes  []string // what was guessed or assumed, and anomalies that the model allows
	// NotUnderstood says why there are no checks, and so no verdict.
	NotUnderstood string
}

// Check checks a history, whose keys are chosen, against the named models, or else against the model that its
// operations imply. initial is EDN, "any", or empty for the model's default. An error is about the arguments.
func Check(h *jepsen.History, names []string, initial string) (Report, error) {
	ops := make([]*jepsen.Op, len(h.Ops))
	for i := range h.Ops {
		ops[i] = &h.Ops[i]
	}
	parts, err := choose(ops, names)
	if err != nil {
		return Report{NotUnderstood: err.Error()}, nil
	}
	var r Report
	for _, p := range parts {
		c := &checker{guessed: len(names) == 0, Check: outcome.Check{Name: p.checker, Findings: []outcome.Finding{}}}
		if err := c.setInitial(p.model, initial); err != nil {
			return Report{}, err
		}
		if c.guessed {
			r.Notes = append(r.Notes, fmt.Sprintf("guessed the model %s (--model)", p.name))
		}
		if err := c.checkKeys(p); err != nil {
			return Report{Notes: r.Notes, NotUnderstood: err.Error()}, nil
		}
		r.Checks, r.Notes = append(r.Checks, c.Check), append(r.Notes, c.notes...)
	}
	return r, nil
}
