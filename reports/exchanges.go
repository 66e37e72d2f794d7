package reports

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// exchangeContext returns what the clients concerned sent and received around the faults and the failure. The history has
// no operations of a program that only declares a failure, so nothing else shows which call a fault hit.
func (n *narrator) exchangeContext() (events []event) {
	for i := range n.log.Exchanges {
		x := &n.log.Exchanges[i]
		pos := n.positionBeforeInstant(x.At)
		decoded := n.traffic != nil || slices.ContainsFunc(n.peerCalls, func(c recorded.Call) bool { return c.From == x.Client })
		if n.topic == aboutProgram && !decoded && pos < n.to && (len(n.clients) == 0 || n.clients[x.Client]) {
			events = append(events, event{pos: pos, between: true, rank: nearby, Step: processStep(x.Client, x.At, exchangeText(x))})
		}
	}
	return events
}

func exchangeText(x *history.Exchange) string {
	quoted := func(text string) string { return `"` + output.Abridge(strings.Join(strings.Fields(text), " ")) + `"` }
	switch sends := "sends " + quoted(x.Sent); {
	case x.Broken:
		return sends + ", and the connection ends without a reply"
	case x.Received == "":
		return sends + ", and gets no reply"
	default:
		return sends + " and gets " + quoted(x.Received)
	}
}
