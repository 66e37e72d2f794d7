package edn

import (
	"bufio"
	"cmp"
	"io"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Write writes a history for others to judge: what clients asked of registers and locks, and of
// resources outside the service, and which faults there were. It returns how many operations have no
// place in such a file: packets and calls of the protocol, what watches told, and the like.
func Write(w io.Writer, l *history.Log) (left int, err error) {
	t := teller{line: map[caller]int{}, lost: map[int]bool{}, keyed: slices.ContainsFunc(l.Ops, func(op history.Op) bool { return verb(op.Kind) != "" && !unnamed(&op) })}
	for i := range l.Ops {
		op := &l.Ops[i]
		t.highest = max(t.highest, op.Client)
		switch {
		case op.Kind == history.Note && op.Client == 0:
			t.nemesis(op.Call, op.CallAt, op.Name, op.Text)
		case verb(op.Kind) == "" || op.Path != "": // what is acquired from a queue is no lock
			left++
		default:
			t.operation(op)
		}
	}
	for i := range l.Facts {
		if f := &l.Facts[i]; f.Kind == history.FaultOn || f.Kind == history.FaultOff {
			t.nemesis(f.Seq, f.At, ":"+string(f.Kind), jepsen.Quote(f.Note).String())
		}
	}
	return left, t.write(w)
}

// told is one map of a file, before it is known as whose process.
type told struct {
	seq   uint64
	at    clock.Instant
	op    *history.Op // nil: of the nemesis
	typ   string
	f     string
	value string
}

type teller struct {
	all     []told
	keyed   bool
	highest int            // client
	line    map[caller]int // its number
	lost    map[int]bool   // numbers that are not used again
}

// caller does one thing after the other.
type caller struct{ client, process int }

func (t *teller) nemesis(seq uint64, at clock.Instant, f, value string) {
	t.all = append(t.all, told{seq, at, nil, ":info", f, value})
}

func (t *teller) operation(op *history.Op) {
	asked, answered := t.values(op)
	t.all = append(t.all, told{op.Call, op.CallAt, op, ":invoke", verb(op.Kind), asked})
	typ := map[history.Status]string{history.OK: ":ok", history.Fail: ":fail", history.Unknown: ":info"}[op.Status]
	if op.Status != history.OK {
		answered = asked
	}
	if op.Return != 0 {
		t.all = append(t.all, told{op.Return, op.ReturnAt, op, typ, verb(op.Kind), answered})
	}
}

// values returns what an operation asks for, and what it is answered.
func (t *teller) values(op *history.Op) (asked, answered string) {
	text := valueOf(cmp.Or(op.Text, "nil")).String()
	switch op.Kind {
	case RegisterRead:
		asked, answered = "nil", text
	case CompareAndSet:
		before, after := Change(op.Text)
		asked = pair(valueOf(before).String(), valueOf(after).String())
		answered = asked
	case history.EffectRead:
		asked, answered = "nil", strconv.FormatInt(op.Value, 10)
	case history.EffectWrite:
		asked = strconv.FormatInt(op.Value, 10)
		answered = asked
	case history.Acquire, history.Release:
		asked, answered = "nil", "nil"
		if op.Kind == history.Acquire && op.Token > 0 {
			answered = strconv.FormatInt(op.Token, 10)
		}
	default:
		asked, answered = text, text
	}
	if t.keyed {
		on := valueOf(op.Name)
		if _, isNumber := on.Int(); !isNumber && !on.IsKeyword() {
			on = jepsen.Quote(op.Name)
		}
		return pair(on.String(), asked), pair(on.String(), answered)
	}
	return asked, answered
}

// process numbers who calls. After an operation of which nobody knows whether it is over its number is not
// used again: it may take effect later.
func (t *teller) process(x *told) string {
	if x.op == nil {
		return ":nemesis"
	}
	who := caller{x.op.Client, x.op.Process}
	n, known := t.line[who]
	if !known {
		if n = x.op.Client - 1; x.op.Process > 0 || n < 0 || t.lost[n] {
			n = t.highest
			t.highest++
		}
		t.line[who] = n
	}
	if x.typ == ":info" {
		delete(t.line, who)
		t.lost[n] = true
	}
	return strconv.Itoa(n)
}

func (t *teller) write(w io.Writer) error {
	sorting.Stable(t.all, func(a, b told) int { return cmp.Compare(a.seq, b.seq) })
	out := bufio.NewWriter(w)
	for i := range t.all {
		x := &t.all[i]
		out.WriteString("{:index " + strconv.Itoa(i) + ", :time " + strconv.FormatInt(int64(x.at), 10) +
			", :type " + x.typ + ", :process " + t.process(x) + ", :f " + x.f + ", :value " + x.value)
		if x.op != nil && x.op.Error != "" && x.typ != ":invoke" {
			out.WriteString(", :error " + jepsen.Quote(x.op.Error).String())
		}
		out.WriteString("}\n")
	}
	return out.Flush()
}
