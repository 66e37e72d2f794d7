package reports

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// reasons say what the history shows about a lead. In them REQUEST is its request with its time, NODE its node, and CHANGE what
// last happened to that.
var reasons = map[cause.Sign]string{
	cause.Broke:          "The condition stopped holding with its REQUEST.",
	cause.Overwrote:      "The result of its REQUEST replaced a newer view: CHANGE in between.",
	cause.Lost:           "Its REQUEST got no reply.",
	cause.Raced:          "Another process acted just before its REQUEST arrived.",
	cause.WatchLost:      "The watch of its REQUEST ended with its session. It has not seen that CHANGE.",
	cause.Unacknowledged: "Its REQUEST took effect, but the reply was lost.",
	cause.NodeLost:       "Its ephemeral node NODE expired with its session, and it has created no other in its place.",
	cause.Interrupted:    "Its session expired right after its REQUEST.",
	cause.Silenced:       "That thread has sent no request since its failed REQUEST.",
	cause.Withdrawn:      "After a fault it deleted its ephemeral node NODE, and it has created no other in its place.",
	cause.Unwatched:      "After its REQUEST, CHANGE. It has not read that again.",
	cause.Orphaned:       "Its REQUEST showed that CHANGE, as a session ended. The stuck item has not moved since.",
	cause.Skipped:        "The item has not moved since CHANGE. Its REQUEST saw it there.",
	cause.Omitted:        "The item has not moved since CHANGE. This call moved other items on from that state.",
	cause.LastMove:       "The item has not moved since its REQUEST.",
	cause.Dropped:        "Its REQUEST got no reply and had no effect, and nobody has created that node since.",
	cause.Retried:        "Its REQUEST fails, like the attempts before it.",
	cause.Stopped:        "That thread has sent no request since its REQUEST, which was shortly before or during a fault.",
	cause.Ignored:        "Its REQUEST showed that CHANGE. That thread has written nothing since.",
}

// reasonText returns "" for a lead that the headline or the steps explain.
func reasonText(log *history.Log, l cause.Lead) string {
	switch {
	case l.Error != nil:
		exception := strings.TrimSuffix(l.Error.Exception+": "+l.Error.Message, ": ")
		return fmt.Sprintf("At %s an exception ended its task: %s", l.Error.At, output.Abridge(exception))
	case l.Sign == cause.Blocked:
		return fmt.Sprintf("Its thread has waited in %s since %s.", name(l.Wait.In), l.Wait.From)
	case l.Sign == cause.Astray:
		return fmt.Sprintf("Its thread has waited in %s since %s. In other processes that thread waits elsewhere.", name(l.Wait.In), l.Wait.From)
	case l.Request != nil && l.Request.Kind == history.Note:
		return fmt.Sprintf("That thread has sent no request since it logged a failure at %s.", l.Request.CallAt)
	case l.Sign == cause.NodeLost && l.Request.Session != l.Session.ID:
		return fmt.Sprintf("In a new session, its %s found the old session's node. That then expired, and it has created no other in its place.",
			requestName(log, l.Request))
	case l.Event != nil:
		return fmt.Sprintf("The watch of its %s fired at %s. It has not read that again.", requestName(log, l.Request), l.Event.At)
	}
	return strings.NewReplacer("REQUEST", requestName(log, l.Request), "NODE", name(l.Node), "CHANGE", changeName(l.Change)).Replace(reasons[l.Sign])
}

// requestName is short, because the request is one of the steps. A multi is named after its last node.
func requestName(log *history.Log, op *history.Op) string {
	if op == nil {
		return ""
	}
	path := string(op.Path)
	if r := log.Annotations.Request(op.Call); path == "" && r != nil && len(r.Parts) > 0 {
		path = "on " + r.Parts[len(r.Parts)-1].Path
	}
	return strings.TrimSpace(name(op.Name)+" "+name(path)) + " (sent at " + op.CallAt.String() + ")"
}
