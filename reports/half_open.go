package reports

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// timelineHalfOpen bounds the half-open connections of a timeline.
const timelineHalfOpen = 3

// halfOpenContext returns the connections that the processes concerned still took for open at the failure. A program that
// waits on one does nothing and logs nothing, so no other event shows why it is stuck.
func (n *narrator) halfOpenContext() (events []event) {
	if n.topic != aboutProgram || len(n.places) == 0 {
		return nil
	}
	at := n.instantOf(n.places[len(n.places)-1])
	var shown []history.HalfOpen
	for _, c := range n.log.HalfOpen {
		concerns := n.clients[c.Client] || c.Client < 0 && n.clients[0]
		again := slices.ContainsFunc(shown, func(o history.HalfOpen) bool { return o.Client == c.Client && o.Server == c.Server })
		if !concerns || again || c.From >= at || c.Until != 0 && c.Until < at || len(shown) == timelineHalfOpen {
			continue
		}
		shown = append(shown, c)
		text := fmt.Sprintf("still has a half-open connection to %s, whose end has been gone since %s", n.log.HostName(history.ServerAsClient(c.Server)), c.From)
		events = append(events, event{pos: n.positionBeforeInstant(at), between: true, rank: decisive, Step: processStep(c.Client, at, text)})
	}
	return events
}

// instantOf returns the time of a position.
func (n *narrator) instantOf(pos uint64) clock.Instant {
	if f := n.factAt(pos); f != nil {
		return f.At
	}
	for i := range n.log.Ops {
		if p, at := place(&n.log.Ops[i]); p == pos {
			return at
		}
	}
	return 0
}
