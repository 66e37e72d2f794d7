package models

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/internal/linearize"
	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// rule is a guarantee that a model checks.
type rule struct{ id, quote string }

// checker collects one model's result over all keys.
type checker struct {
	outcome.Check
	guessed      bool          // the user did not name the model
	initial      *jepsen.Value // nil: the model's default, unless unknownStart
	unknownStart bool          // --initial any
	violations   int           // including those with a signature that is already reported
	unread       int           // keys whose counter was never read
	notes        []string
	noted        []string // the formats of the notes
}

func (c *checker) setInitial(m *model, text string) error {
	if text == "" {
		return nil
	}
	if m.initial == noInitial {
		return fmt.Errorf("--initial does not apply to the model %s", m.name)
	}
	values, err := jepsen.ParseValues(text)
	if err != nil || len(values) != 1 {
		return fmt.Errorf(`--initial %s is not one EDN value, such as 0, nil, "a" or {:x 0}`, text)
	}
	if _, ok := values[0].Int(); !ok && m.initial == integerInitial {
		return fmt.Errorf("--initial must be an integer for the model %s", m.name)
	}
	if c.unknownStart = text == "any"; !c.unknownStart {
		c.initial = &values[0]
	}
	return nil
}

// start returns the initial value, or nil if it is unknown.
func (c *checker) start(byDefault jepsen.Value) *jepsen.Value {
	if c.unknownStart {
		return nil
	}
	return cmp.Or(c.initial, &byDefault)
}

// checkKeys checks each key independently.
func (c *checker) checkKeys(p part) error {
	var keys []string
	byKey := map[string][]*jepsen.Op{}
	for _, op := range p.ops {
		if byKey[op.Key] == nil {
			keys = append(keys, op.Key)
		}
		byKey[op.Key] = append(byKey[op.Key], op)
		if succeeded(op) {
			c.Examined++
		}
	}
	failed := 0
	for _, key := range keys {
		before := c.violations
		if err := p.check(c, byKey[key]); err != nil {
			return err
		}
		if c.violations > before {
			failed++
		}
	}
	if failed > 0 && len(keys) > 1 {
		c.note("%d of %d keys fail", failed, len(keys))
	}
	if c.unread > 0 && c.unread == len(keys) {
		c.undecided("no counter was read, so nothing could contradict the adds")
	}
	c.Settle()
	return nil
}

// find reports a violation, once for each rule and shape.
func (c *checker) find(r rule, shape string, evidence []*jepsen.Op, format string, args ...any) {
	c.violations++
	f := outcome.Finding{Checker: c.Name, Rule: r.id, Class: outcome.Bug, Signature: r.id + ": " + shape, Quote: r.quote}
	if slices.ContainsFunc(c.Findings, func(other outcome.Finding) bool { return other.Signature == f.Signature }) {
		return
	}
	for _, op := range evidence {
		f.Evidence = append(f.Evidence, op.Call)
	}
	slices.Sort(f.Evidence)
	f.Message = fmt.Sprintf(format, args...)
	c.Findings = append(c.Findings, f)
}

// undecided keeps the first reason for an unknown verdict.
func (c *checker) undecided(format string, args ...any) {
	if c.Reason == "" {
		c.Reason = fmt.Sprintf(format, args...)
	}
}

// note keeps the first note of each format.
func (c *checker) note(format string, args ...any) {
	if !slices.Contains(c.noted, format) {
		c.noted, c.notes = append(c.noted, format), append(c.notes, fmt.Sprintf(format, args...))
	}
}

// searched reports the result of a search whose operations correspond to ops. The shape is prefix and the :f.
func (c *checker) searched(r rule, prefix string, result linearize.Result, ops []*jepsen.Op) {
	if result.Verdict != linearize.Linearizable {
		c.stuck(r, prefix+ops[result.Stuck].F, result, ops)
	}
}

func (c *checker) stuck(r rule, shape string, result linearize.Result, ops []*jepsen.Op) {
	op := ops[result.Stuck]
	switch {
	case result.TooLarge:
		c.undecided("the search gave up at %s: the object has too many elements or registers", op)
	case result.Verdict == linearize.Undecided:
		c.undecided("the search gave up at %s: too many operations are concurrent or indeterminate", op)
	case result.Last < 0:
		c.find(r, shape, []*jepsen.Op{op}, "%s is possible neither in the initial state nor after any concurrent operation", op)
	default:
		last := ops[result.Last]
		c.find(r, shape, []*jepsen.Op{last, op}, "%s fits no order of the operations before it; one order without it ends with %s", op, last)
	}
}

// returned is when an operation completed, as linearize has it: 0 if it is indeterminate.
func returned(op *jepsen.Op) uint64 {
	if succeeded(op) {
		return op.To
	}
	return 0
}

func notFailed(op *jepsen.Op) bool { return op.Outcome != jepsen.Fail }

// argument returns what an update was asked to do. A completion may repeat that, or supply it.
func argument(op *jepsen.Op) (jepsen.Value, error) {
	switch {
	case !succeeded(op) || op.Result.IsNil():
		return op.Arg, nil
	case op.Arg.IsNil() || op.Arg.Canonical() == op.Result.Canonical():
		return op.Result, nil
	}
	return op.Arg, fmt.Errorf("line %d: :%s completes with the value %s, but line %d invoked it with %s", op.ReturnLine, op.F, op.Result.Short(), op.Line, op.Arg.Short())
}

func expected(line int, op *jepsen.Op, what string, found jepsen.Value) error {
	return fmt.Errorf("line %d: expected %s as the value of :%s, found %s", line, what, op.F, found.Short())
}
