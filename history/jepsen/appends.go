package jepsen

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

// ListAppend is a history of Elle's list-append workload.
type ListAppend struct {
	*History                  // its operations have no values
	Txns     []listappend.Txn // one for each of Ops
	Name     func(int) string // of a key or a value
	// Untimed says that the file has only completions, so that no transaction is known to precede another.
	Untimed bool
	// Unnamed says that an operation has no :process, so that its session is not known.
	Unnamed bool
}

// OtherWorkloadError says that a history is well-formed, but no list-append history.
type OtherWorkloadError struct {
	Name       string // rw-register, long-fork or bank; "" if it is none of Jepsen's transactional workloads
	Operations int
	Appends    bool // some of its operations are list-append transactions
	reason     string
}

func (e *OtherWorkloadError) Error() string {
	if e.Name == "" {
		return "it is no list-append history: " + e.reason
	}
	return fmt.Sprintf("it is a %s history: %s. Of transactional histories only list-append is checked; for others use Elle (github.com/jepsen-io/elle)", e.Name, e.reason)
}

// MayAppend reports whether a text has a sequence that begins with :append. It is much faster than reading the history.
func MayAppend(text []byte) bool {
	for {
		before, after, found := bytes.Cut(text, []byte("append"))
		if !found {
			return false
		}
		if before = bytes.TrimRight(before, blanks+`:"`); bytes.HasSuffix(before, []byte("[")) || bytes.HasSuffix(before, []byte("(")) {
			return true
		}
		text = after
	}
}

// ReadListAppend reads a list-append history in any of the syntaxes. An error may be a *SyntaxError or an *OtherWorkloadError.
func ReadListAppend(file []byte) (*ListAppend, error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	r := &appendReader{numbers: map[string]int{}}
	events, notes, err := readEvents(string(text), r)
	if err != nil {
		return nil, err
	}
	h := &ListAppend{Untimed: !slices.ContainsFunc(events, func(e event) bool { return e.typ == Invoke && e.process != nemesis })}
	h.Unnamed = slices.ContainsFunc(events, func(e event) bool { return e.unnamed })
	if h.Untimed {
		events = withInvocations(events)
	}
	if h.History, err = historyOf(events, notes); err != nil {
		return nil, err
	}
	if r.appended {
		h.skipValueless()
	}
	if err := h.otherWorkload(r.appended); err != nil {
		return nil, err
	}
	h.Txns, h.Name = make([]listappend.Txn, len(h.Ops)), r.name
	for i := range h.Ops {
		if h.Txns[i], err = h.transaction(&h.Ops[i]); err != nil {
			return nil, err
		}
	}
	return h, nil
}

// withInvocations puts an invocation before each transaction's completion.
func withInvocations(completions []event) (events []event) {
	for _, e := range completions {
		e.index, e.timed = -1, false
		if invocation := e; e.steps != nil || e.typ != Info {
			invocation.typ = Invoke
			events = append(events, invocation)
		}
		events = append(events, e)
	}
	return events
}

// skipValueless removes operations such as :init, which Elle takes for transactions without steps.
func (h *ListAppend) skipValueless() {
	valueless := func(op Op) bool {
		return op.F != "txn" && op.invoked == nil && op.completed == nil && op.Arg.IsNil() && op.Result.IsNil()
	}
	if i := slices.IndexFunc(h.Ops, valueless); i >= 0 {
		h.Notes = append(h.Notes, fmt.Sprintf("skipped the operations without a value, such as :%s of line %d", h.Ops[i].F, h.Ops[i].Line))
		h.Ops = slices.DeleteFunc(h.Ops, valueless)
	}
}

func (h *ListAppend) transaction(op *Op) (listappend.Txn, error) {
	t := listappend.Txn{Steps: op.invoked}
	if !h.Untimed {
		t.Start, t.End = op.From, op.To
	}
	switch op.Outcome {
	case OK:
		t.Status, t.Steps = listappend.Committed, op.completed
	case Fail:
		t.Status = listappend.Aborted
	}
	if t.Steps == nil && op.Outcome != OK {
		t.Steps = op.completed
	}
	switch {
	case op.invoked == nil || slices.EqualFunc(op.invoked, op.completed, alike):
	case op.Outcome != OK && !op.hasForeignAppend(): // it may list only the steps that it got to
	case op.completed == nil && !slices.ContainsFunc(op.invoked, func(s listappend.Step) bool { return !s.Append }):
		t.Steps = op.invoked // it has no result to report
	default:
		return t, errorAt(int32(op.ReturnLine), "the %s of process %s does not have the steps of its :invoke of line %d", op.Outcome, op.Process, op.Line)
	}
	return t, nil
}

// alike compares steps without their results.
func alike(a, b listappend.Step) bool {
	return a.Append == b.Append && a.Key == b.Key && a.Value == b.Value
}

// hasForeignAppend reports whether the completion has an append that the invocation lacks.
func (op *Op) hasForeignAppend() bool {
	invoked := map[[2]int]bool{}
	for _, s := range op.invoked {
		if s.Append {
			invoked[[2]int{s.Key, s.Value}] = true
		}
	}
	return slices.ContainsFunc(op.completed, func(s listappend.Step) bool { return s.Append && !invoked[[2]int{s.Key, s.Value}] })
}

// Sessions returns the process of each transaction.
func (h *ListAppend) Sessions() []string {
	all := make([]string, len(h.Ops))
	for i := range h.Ops {
		all[i] = h.Ops[i].Process
	}
	return all
}

// otherWorkload returns an error if a client's operation is no list-append transaction.
func (h *ListAppend) otherWorkload(appended bool) error {
	if err := h.RegisterLookalike(); err != nil && !appended {
		return err
	}
	e := &OtherWorkloadError{Operations: len(h.Ops) + len(h.Nemesis), Appends: appended}
	for i := range h.Ops {
		op := &h.Ops[i]
		value, line := op.Arg, op.Line
		if value.IsNil() && op.Outcome == OK {
			value, line = op.Result, op.ReturnLine
		}
		if value.IsNil() && (op.invoked != nil || op.completed != nil || op.F == "txn" && op.Outcome != OK) {
			continue
		}
		name := workloadOf(op.F, value)
		if e.reason == "" || name != "" {
			e.reason = fmt.Sprintf("line %d has :%s %s, where [[:append KEY VALUE] [:r KEY LIST] ...] is expected", line, op.F, value.Short())
		}
		if name != "" && !appended {
			e.Name = name
		}
		if name != "" || appended {
			break
		}
	}
	if e.reason == "" {
		return nil
	}
	return e
}

// workloadOf names the transactional workload that has such an operation, or returns "".
func workloadOf(f string, value Value) string {
	steps, isTransaction := Transaction(value)
	switch {
	case f == "transfer":
		return "bank"
	case !isTransaction || len(steps) == 0:
		return ""
	case f == "read" || f == "write":
		return "long-fork"
	}
	return "rw-register"
}

// appendReader converts transactions to steps. Their keys and values may be any EDN, so it numbers them: a natural number stands
// for itself, and any other value gets a negative one.
type appendReader struct {
	numbers  map[string]int // by the canonical form
	names    []string       // of -1, -2 and so on
	appended bool           // it has converted an append
}

func (r *appendReader) number(v Value) int {
	if n, ok := v.Int(); ok && n >= 0 && n <= math.MaxInt32 {
		return int(n)
	}
	name := v.Canonical()
	if r.numbers[name] == 0 {
		r.names = append(r.names, v.Short())
		r.numbers[name] = -len(r.names)
	}
	return r.numbers[name]
}

func (r *appendReader) name(n int) string {
	if n < 0 {
		return r.names[-n-1]
	}
	return strconv.Itoa(n)
}

// convert replaces an event's value by steps, if it is a list-append transaction. A nil reader does nothing.
func (r *appendReader) convert(e *event) {
	items, ok := e.value.Sequence()
	if r == nil || !ok {
		return
	}
	steps := make([]listappend.Step, len(items))
	for i, item := range items {
		if steps[i], ok = r.step(item, e.typ == OK); !ok {
			return
		}
	}
	e.steps, e.value = steps, Nil
	r.appended = r.appended || slices.ContainsFunc(steps, func(s listappend.Step) bool { return s.Append })
}

// step converts a micro-operation. A read of nil is one of the empty list.
func (r *appendReader) step(v Value, hasResult bool) (s listappend.Step, ok bool) {
	m, ok := MicroOpOf(v)
	if !ok || m.F == "w" || m.F == "write" {
		return s, false
	}
	s.Key = r.number(m.Key)
	s.Append = m.F == "append"
	if s.Append {
		s.Value = r.number(m.Value)
		return s, true
	}
	if !hasResult || m.Value.IsNil() {
		return s, true
	}
	list, ok := m.Value.Sequence()
	s.List = make([]int, len(list))
	for i, value := range list {
		s.List[i] = r.number(value)
	}
	return s, ok
}
