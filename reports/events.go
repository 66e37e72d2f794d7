package reports

import (
	"cmp"
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Events tells everything that the history of a finding has, in order; Story is a choice of it.
// An operation that takes time is told twice: when it is asked for, and as it came out. What a
// server says of one transaction is told once, and of a call of a client library the request.
func Events(f Finding) []Step {
	if f.Outcome.History == nil {
		return nil
	}
	t := teller{narrator: newNarrator(f)}
	t.requests()
	for i := range t.log.Ops {
		t.op(&t.log.Ops[i])
	}
	for i := range t.log.Facts {
		t.fact(&t.log.Facts[i])
	}
	sorting.Stable(t.steps, func(a, b Step) int { return cmp.Compare(a.Pos, b.Pos) })
	names := shortNames(t.log)
	for i, s := range t.steps {
		s.Text = names.Replace(s.Text)
		t.steps[i] = t.words.named(s)
	}
	number(t.steps)
	return t.steps
}

type teller struct {
	*narrator
	steps []Step
	sent  map[request]bool
}

func (t *teller) requests() {
	t.sent = map[request]bool{}
	for i := range t.log.Ops {
		if op := &t.log.Ops[i]; op.Kind == history.Wire {
			t.sent[requestOf(op)] = true
		}
	}
}

func (t *teller) op(op *history.Op) {
	evidence := t.evidence[op.Call]
	if op.Kind == history.Call && t.sent[requestOf(op)] && !evidence {
		return
	}
	told, at := place(op)
	if op.Return > op.Call+1 {
		t.steps = append(t.steps, t.begins(op))
		told, at = op.Return, op.ReturnAt
	}
	s := opStep(op, at, t.words.opText(op))
	s.Pos, s.Contradiction = told, evidence
	t.steps = append(t.steps, s)
}

// begins tells of an operation what is known when it is asked for.
func (t *teller) begins(op *history.Op) Step {
	s := opStep(op, op.CallAt, beginText(op))
	s.Pos, s.Refused = op.Call, false
	return s
}

func beginText(op *history.Op) string {
	switch op.Kind {
	case history.Acquire:
		return "requests " + name(op.Name)
	case history.Release:
		return "begins to release " + name(op.Name)
	case history.EffectRead:
		return "begins to read " + counterName(op.Name)
	case history.EffectWrite:
		return fmt.Sprintf("begins to write %s = %d", counterName(op.Name), op.Value)
	case history.Event:
		return "waits for a watch on" + onPath(op)
	case history.Operation:
		return "sends " + invocation(op)
	case history.Probe:
		return "tries to use the service"
	case history.Wire, history.Call:
		return "sends " + name(op.Name) + onPath(op)
	}
	return "begins " + name(op.Name) + onPath(op)
}

func (t *teller) fact(f *history.Fact) {
	if (repeats(f) || f.Kind == history.AcquireBegan) && !t.evidence[f.Seq] {
		return
	}
	s := t.words.factStep(f)
	s.Pos, s.Contradiction = f.Seq, t.evidence[f.Seq]
	t.steps = append(t.steps, s)
}

// repeats reports whether a fact is a part of the transaction that the server has just said it
// applied.
func repeats(f *history.Fact) bool {
	switch f.Kind {
	case history.NodeCreated, history.NodeDeleted, history.SessionOpened, history.SessionClosed:
		return true
	}
	return f.Kind == history.NodeChanged && f.Server > 1 // one report of it is enough
}
