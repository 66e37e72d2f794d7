package jepsen

import (
	"iter"
	"math"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/listappend"
)

// Type is the :type of an event.
type Type uint8

// The types.
const (
	Invoke Type = iota // as an operation's outcome: it never completed, which means the same as Info
	OK                 // it took effect
	Fail               // it did not, and never will
	Info               // it may take effect at any time, or never
)

var typeNames = [...]string{"invoke", "ok", "fail", "info"}

func (t Type) String() string { return ":" + typeNames[t] }

// event is an invocation or a completion.
type event struct {
	line    int32
	typ     Type
	timed   bool
	process string // a number, or a name without colon or quotes
	unnamed bool   // the record has no :process
	f       string // without the colon
	value   Value
	steps   []listappend.Step // in the place of the value, if that is a transaction and an appendReader has read it
	key     *Value            // the :key field
	final   bool              // :final? true
	err     string
	index   int64 // negative if absent
	time    int64
	subtime float64 // the fraction of a :time that is no integer
}

// recordEvents converts each record at once, so that with an appendReader no long list stays in memory as a Value.
func recordEvents(records iter.Seq2[Value, error], appends *appendReader) (events []event, err error) {
	for record, err := range records {
		if err != nil {
			return nil, err
		}
		e, err := eventOf(record, appends != nil)
		if err != nil {
			return nil, err
		}
		appends.convert(&e)
		events = append(events, e)
	}
	return events, nil
}

// eventOf reads a map or a record. Jepsen's tests add keys freely, so unknown ones are ignored. Elle needs neither
// :process nor :f, so its histories may lack them.
func eventOf(record Value, ofElle bool) (event, error) {
	e := event{line: record.line, value: Nil, index: -1}
	for record.kind == tagged {
		record = record.items[0]
	}
	if record.kind != dictionary {
		return e, errorAt(e.line, "expected an operation such as {:type :invoke, :f :read, :value nil, :process 0}, found %s", record.Short())
	}
	if err := record.checkKeys(); err != nil {
		return e, err
	}
	process, typ, f := Nil, Nil, Nil
	if ofElle {
		process, f, e.unnamed = Value{text: "0"}, Quote("txn"), true
	}
	for i := 0; i < len(record.items); i += 2 {
		switch name, v := record.items[i].Name(), record.items[i+1]; name {
		case "process":
			process, e.unnamed = v, false
		case "type":
			typ = v
		case "f":
			f = v
		default:
			if err := e.setField(name, v); err != nil {
				return e, err
			}
		}
	}
	return e, e.identify(process, typ, f)
}

func (e *event) setField(name string, v Value) error {
	if v.IsNil() {
		return nil
	}
	switch name {
	case "value":
		e.value = v
	case "key":
		key := v
		e.key = &key
	case "final?":
		e.final = v.text == "true"
	case "error":
		if e.err = v.text; v.kind != quoted {
			e.err = v.String()
		}
	case "index":
		var ok bool
		if e.index, ok = v.Int(); !ok {
			return errorAt(v.line, "expected an integer as :index, found %s", v.Short())
		}
	case "time":
		return e.setTime(v)
	}
	return nil
}

func (e *event) setTime(v Value) error {
	if e.time, e.timed = v.Int(); e.timed {
		return nil
	}
	f, err := strconv.ParseFloat(v.text, 64)
	if !v.isNumber() || err != nil || math.Abs(f) >= math.MaxInt64 {
		return errorAt(v.line, "expected a number as :time, found %s", v.Short())
	}
	e.time, e.subtime, e.timed = int64(math.Floor(f)), f-math.Floor(f), true
	return nil
}

// maxProcess leaves room to number other clients after the highest process.
const maxProcess = 1 << 30

// identify sets the fields that every event must have.
func (e *event) identify(process, typ, f Value) error {
	for e.typ = Invoke; typeNames[e.typ] != typ.Name(); e.typ++ {
		if e.typ == Info {
			return errorAt(e.line, "expected :type :invoke, :ok, :fail or :info, found %s", typ.Short())
		}
	}
	n, isNumber := process.Int()
	switch e.process = strings.Trim(process.text, `:"`); {
	case isNumber && n >= 0 && n <= maxProcess:
		e.process = strconv.FormatInt(n, 10)
	case process.isNumber() || process.IsNil() || e.process == "":
		return errorAt(e.line, "expected :process and a number from 0, or :nemesis, found %s", process.Short())
	}
	if e.f = f.Name(); e.f == "" && e.process == nemesis {
		e.f = nemesis // a composed nemesis may have a vector or nil as :f
	}
	if e.f == "" {
		return errorAt(e.line, "expected :f and what the operation does, such as :f :read, found %s", f.Short())
	}
	return nil
}
