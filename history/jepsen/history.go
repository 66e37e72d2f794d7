package jepsen

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

const nemesis = "nemesis"

// Op is an invocation and its completion, or one event of a nemesis.
type Op struct {
	Process string
	F       string // without the colon
	Outcome Type
	Final   bool // marked :final?
	// Key is the canonical form of the independent key, or "" if the history has none.
	Key         string
	Arg, Result Value // the values of the invocation and of the completion
	Error       string

	Line, ReturnLine int
	Index            int64 // the :index of its last event, by which Elle names it; negative if absent
	Time, ReturnTime int64
	// Call and Return are distinct positions in the order of all events, from 1. Return is 0 without a completion.
	Call, Return uint64
	// From and To are the same events in real time, where those of unknown order are equal.
	// Operation a precedes b if a.To < b.From.
	From, To uint64

	invoked, completed []listappend.Step // see event.steps
}

// String describes the operation for a message.
func (op *Op) String() string {
	value := op.Arg
	if op.Outcome == OK && !op.Result.IsNil() {
		value = op.Result
	}
	text := ":" + op.F
	if !value.IsNil() || op.F == "read" || op.F == "write" {
		text += " " + value.Short()
	}
	if op.Key != "" {
		text += " on key " + op.Key
	}
	return fmt.Sprintf("%s by process %s (line %d)", text, op.Process, op.Line)
}

// History is a file's operations, each list in the order of calls.
type History struct {
	Ops     []Op
	Nemesis []Op
	Notes   []string // what the reader assumed or skipped
}

// Read reads a history in any of the syntaxes. An error about one place in the file is a *SyntaxError.
func Read(file []byte) (*History, error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	events, notes, err := readEvents(string(text), nil)
	if err != nil {
		return nil, err
	}
	return historyOf(events, notes)
}

// historyOf orders and pairs the events of a file.
func historyOf(events []event, notes []string) (*History, error) {
	clients, others := byProcess(events)
	o, err := orderOf(clients)
	if err != nil {
		return nil, err
	}
	h, err := pair(o, others)
	if doubt := doubtOnTime(o, clients, h, err); doubt != "" {
		if inFile, fileErr := pair(order{events: clients}, others); fileErr == nil {
			h, err, o.note = inFile, nil, doubt+", so events stay in the file's order"
		}
	}
	if err != nil {
		return nil, err
	}
	if h.Notes = notes; o.note != "" {
		h.Notes = append(h.Notes, o.note)
	}
	return h, nil
}

// doubtOnTime says why :time cannot be the real time of the events, given the result of pairing them in its order.
func doubtOnTime(o order, inFile []*event, h *History, err error) string {
	switch {
	case !o.ties:
		return ""
	case err != nil:
		return ":time contradicts the order of a process's own events"
	case slices.ContainsFunc(h.Ops, func(op Op) bool { return op.To > op.From }):
		return ""
	}
	// If the file has no overlap either, it may be a concatenation of instantaneous operations.
	for i := 1; i < len(inFile); i++ {
		if inFile[i].typ != Invoke && inFile[i].process != inFile[i-1].process {
			return "each completion only repeats the :time of its invocation"
		}
	}
	return ""
}

// readEvents recognizes the syntax by the beginning of the text. Appends may be nil.
func readEvents(text string, appends *appendReader) (events []event, notes []string, err error) {
	start := strings.TrimLeftFunc(text, func(r rune) bool { return unicode.IsSpace(r) || r == '[' })
	inner, isMap := strings.CutPrefix(start, "{")
	switch {
	case isMap && strings.HasPrefix(strings.TrimSpace(inner), `"`):
		events, err = recordEvents(jsonRecords(text), appends)
	case start == "" || strings.ContainsAny(start[:1], "{(#;,^]"):
		events, err = recordEvents(ednRecords(text), appends)
	case strings.ContainsRune(text[:min(len(text), 512)], 0):
		err = errors.New("it is a binary file; use the history.edn beside it")
	default:
		return textEvents(text, appends)
	}
	return events, nil, err
}

// byProcess separates clients from nemeses. A process with another name than :nemesis is a client if it invokes or
// completes anything, so that no operation is dropped for its name. others[i] comes just before clients[i] in the file.
func byProcess(events []event) (clients []*event, others map[int][]*event) {
	isClient := map[string]bool{}
	for i := range events {
		if e := &events[i]; e.process != nemesis && (e.typ != Info || unicode.IsDigit(rune(e.process[0]))) {
			isClient[e.process] = true
		}
	}
	others = map[int][]*event{}
	for i := range events {
		if e := &events[i]; isClient[e.process] {
			clients = append(clients, e)
		} else {
			others[len(clients)] = append(others[len(clients)], e)
		}
	}
	return clients, others
}

// pairer matches completions with invocations.
type pairer struct {
	History
	open     map[string]int // by process: an index of Ops
	position uint64
	time     int64 // of the last event that had one
}

func pair(o order, others map[int][]*event) (*History, error) {
	p := pairer{open: map[string]int{}, History: History{Ops: make([]Op, 0, len(o.events)/2+1)}}
	moment := uint64(0)
	for i, e := range o.events {
		p.addNemesis(others[i])
		if !o.ties || i == 0 || byTime.compare(o.events[i-1], e) != 0 {
			moment++
		}
		if err := p.add(e, moment); err != nil {
			return nil, err
		}
	}
	p.addNemesis(others[len(o.events)])
	return &p.History, nil
}

func (p *pairer) begin(e *event) Op {
	p.advance(e)
	return Op{Process: e.process, F: e.f, Final: e.final, Arg: e.value, Result: Nil, Line: int(e.line), Index: e.index, Time: p.time, Call: p.position, invoked: e.steps}
}

func (p *pairer) advance(e *event) {
	if p.position++; e.timed {
		p.time = e.time
	}
}

func (p *pairer) addNemesis(events []*event) {
	for _, e := range events {
		p.Nemesis = append(p.Nemesis, p.begin(e))
	}
}

func (p *pairer) add(e *event, moment uint64) error {
	i, busy := p.open[e.process]
	key := ""
	if e.key != nil {
		key = e.key.Canonical()
	}
	switch {
	case e.typ == Invoke && busy && e.steps == nil: // a transaction stays unfinished: its steps show if a completion is another's
		return errorAt(e.line, "process %s invokes :%s, but its :%s of line %d has not completed", e.process, e.f, p.Ops[i].F, p.Ops[i].Line)
	case e.typ == Invoke:
		op := p.begin(e)
		op.Key, op.From, p.open[e.process] = key, moment, len(p.Ops)
		p.Ops = append(p.Ops, op)
		return nil
	case !busy || p.Ops[i].F != e.f:
		return errorAt(e.line, "%s of :%s by process %s has no :invoke before it", e.typ, e.f, e.process)
	case key != "" && p.Ops[i].Key != "" && key != p.Ops[i].Key:
		return errorAt(e.line, "%s has :key %s, but its :invoke of line %d has :key %s", e.typ, key, p.Ops[i].Line, p.Ops[i].Key)
	}
	delete(p.open, e.process)
	p.advance(e)
	op := &p.Ops[i]
	op.Outcome, op.Result, op.Error, op.Final = e.typ, e.value, e.err, op.Final || e.final
	op.ReturnLine, op.ReturnTime, op.Return, op.To = int(e.line), p.time, p.position, moment
	op.Index, op.completed = e.index, e.steps
	return nil
}
