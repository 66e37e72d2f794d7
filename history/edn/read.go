package edn

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Read reads a Jepsen history in EDN, JSON or text. Events are ordered by :index or :time where the file's order
// disagrees, and equal values get the same Text. An operation that is not one of a register or lock gets the kind
// "edn." and its name, which no checker examines. An error names its line. The log is valid.
func Read(r io.Reader) (*history.Log, error) {
	l, err := readLog(r)
	if err != nil {
		return nil, fmt.Errorf("edn: %w", err)
	}
	return l, l.Validate()
}

func readLog(r io.Reader) (*history.Log, error) {
	file, err := io.ReadAll(r)
	if err != nil {
		return nil, err
	}
	h, err := jepsen.Read(file)
	if err != nil {
		return nil, err
	}
	if err := h.ChooseKeys(nil); err != nil {
		return nil, err
	}
	l, clients := &history.Log{}, clientNumbers(h.Ops)
	for i := range h.Ops {
		op, err := convert(&h.Ops[i], clients[h.Ops[i].Process])
		if err != nil {
			return nil, err
		}
		if l.Next(); op.Return != 0 { // positions continue after the last event
			l.Next()
		}
		l.Add(op)
	}
	for _, n := range h.Nemesis {
		at := clock.Instant(n.Time)
		l.Next()
		l.Add(history.Op{Kind: history.Note, Status: history.OK, Name: keyword(n.F), Text: n.Arg.String(), Call: n.Call, Return: n.Call, CallAt: at, ReturnAt: at})
	}
	sorting.Func(l.Ops, func(a, b history.Op) int { return cmp.Compare(a.Call, b.Call) })
	return l, nil
}

// keyword replaces what a JSON string may contain and a keyword may not.
func keyword(name string) string {
	return ":" + strings.Map(func(r rune) rune {
		if r <= ' ' || strings.ContainsRune(`,;"()[]{}`, r) {
			return '-'
		}
		return r
	}, name)
}

// clientNumbers makes process n client n+1. Processes with names come after those.
func clientNumbers(ops []jepsen.Op) map[string]int {
	numbers, highest := map[string]int{}, 0
	for i := range ops {
		if n, err := strconv.ParseUint(ops[i].Process, 10, 30); err == nil && strconv.Itoa(int(n)) == ops[i].Process {
			numbers[ops[i].Process], highest = int(n)+1, max(highest, int(n)+1)
		}
	}
	for i := range ops {
		if numbers[ops[i].Process] == 0 {
			highest++
			numbers[ops[i].Process] = highest
		}
	}
	return numbers
}

var statuses = map[jepsen.Type]history.Status{jepsen.OK: history.OK, jepsen.Fail: history.Fail, jepsen.Info: history.Unknown}

func convert(from *jepsen.Op, client int) (history.Op, error) {
	op := history.Op{
		Client: client, Status: statuses[from.Outcome], Error: from.Error,
		Call: from.Call, Return: from.Return, CallAt: clock.Instant(from.Time), ReturnAt: clock.Instant(from.ReturnTime),
	}
	op.Kind, op.Name = meaning(keyword(from.F))
	if name, isString := valueOf(from.Key).Text(); isString {
		op.Name = cmp.Or(name, op.Name)
	} else {
		op.Name = from.Key
	}
	switch ok := op.Status == history.OK; op.Kind {
	case history.Release:
	case history.Acquire:
		if token, isNumber := from.Result.Int(); ok && isNumber && token > 0 {
			op.Token = token
		}
		if op.Status == history.Fail {
			op.Kind = other + "acquire" // a holder whose second acquire is refused still holds the lock
		}
	case CompareAndSet:
		before, after, isPair := from.Arg.Pair()
		if !isPair {
			return op, &jepsen.SyntaxError{Line: from.Line, Text: "expected :value [OLD NEW] of :cas, found " + from.Arg.Short()}
		}
		op.Text = before.Canonical() + " -> " + after.Canonical()
	case RegisterWrite:
		op.Text = from.Arg.Canonical()
	default:
		if ok {
			op.Text = from.Result.Canonical()
		} else if op.Kind != RegisterRead {
			op.Text = from.Arg.Canonical()
		}
	}
	return op, nil
}
