package reports

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// lostReplies returns the write of an existing test whose reply was lost, and what its client did about that.
func (n *narrator) lostReplies() (events []event) {
	var shown []recorded.Line
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		if f.Seq > n.to || f.Kind != factkind.ReplyLost && f.Kind != factkind.WriteRepeated && f.Kind != factkind.NotResumed {
			continue
		}
		e := event{pos: f.Seq, rank: course, Step: Step{At: f.At, Who: ClientName(f.Client), Actor: actor.Process(f.Client), Text: lostReplyText(f)}}
		switch lines := writeOf(f).Lines; {
		case len(lines) == 0:
		case slices.Equal(lines, shown):
			e.Block = "at the same lines"
		default:
			e.Block, shown = "at "+bothEndsText(lines), lines
		}
		events = append(events, e)
	}
	return events
}

func writeOf(f *history.Fact) recorded.Write {
	if f.Guest == nil || f.Guest.Write == nil {
		return recorded.Write{}
	}
	return *f.Guest.Write
}

func lostReplyText(f *history.Fact) string {
	w := writeOf(f)
	switch f.Kind {
	case factkind.ReplyLost:
		return fmt.Sprintf("sends %s %s: it takes effect, but the reply is lost (lostreply)", name(w.Operation), name(w.Path))
	case factkind.WriteRepeated:
		return fmt.Sprintf("then sends %s %s: %s", name(w.Operation), name(w.Path), cmp.Or(w.Refusal, "ok"))
	}
	return "reconnects, and its session has expired"
}

// bothEndsText leaves out the middle of a deep stack, because the outer calls are the test and the function that it checks.
func bothEndsText(calls []recorded.Line) string {
	const inner, outer = 2, 4
	if len(calls) <= inner+outer {
		return callsText(calls)
	}
	return callsText(calls[:inner]) + " < ... < " + callsText(calls[len(calls)-outer:])
}
