package judge

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// The evidence that a fault is not what has made a call fail, although the call falls into the time that it excuses.

// againstEvidence rules on a call that the time of a fault excuses.
func (j *judge) againstEvidence(c failedCall) decision {
	if c.at >= min(j.attempts.stopped, j.attempts.rivalsStopped) {
		return harmless
	}
	if op := c.refusal; op != nil && !j.mayFollowFromFault(c) {
		c.Detail += fmt.Sprintf("ZooKeeper answered its %s with %s, and no reply that could explain this was lost.\n", op.Name, op.Code)
		return unlikely(c.entry, "a fault, although ZooKeeper has answered the call")
	}
	if since, healthy := j.attempts.health.Around(c.end.Guest.Since, c.at); healthy && c.followsAnother(since) {
		c.Detail += fmt.Sprintf("Since %s %s. To allow for a slower recovery, raise the setting settle.\n", since, properties.Healthy)
		return unlikely(c.entry, "a slow recovery from a fault that was over")
	}
	return harmless
}

// followsAnother reports whether a call of the same name was made in the same healthy time. The first may still find what a
// fault has broken.
func (c failedCall) followsAnother(healthy clock.Instant) bool {
	return slices.ContainsFunc(c.caller.calls, func(f *history.Fact) bool {
		isEarlier := f.Seq < c.end.Seq && f.At <= c.end.Guest.Since
		return isEarlier && f.Guest.Statement.Name == c.end.Guest.Statement.Name && f.Guest.Since.Add(held.ReplyTime) >= healthy
	})
}

// refusals has the codes with which ZooKeeper refuses a request because of its data, and how client libraries spell each.
var refusals = map[wire.Code]*regexp.Regexp{
	wire.NodeExists: regexp.MustCompile(`(?i)exists`),
	wire.NoNode:     regexp.MustCompile(`(?i)no[ _]?(such )?node|not exist`),
	wire.BadVersion: regexp.MustCompile(`(?i)version`),
	wire.NotEmpty:   regexp.MustCompile(`(?i)not[ _]?empty|has children`),
}

// refusalOf returns the request of a failed call that ZooKeeper has refused, if the call's error says so. Programs ignore many
// refusals, and other threads get them too, so the traffic alone does not show that.
func (j *judge) refusalOf(end *history.Fact) *history.Op {
	if err := frames.ParseError(end.Guest.Error); err.QuotesConnectionError() || err.IsTimeout() {
		return nil
	}
	return held.Last(j.Requests(end.Client, 0, end.Seq), func(op *history.Op) bool {
		spelling := refusals[op.Code]
		isDuring := op.CallAt >= end.Guest.Since && op.Status == history.Fail && op.Return < end.Seq
		return isDuring && spelling != nil && spelling.MatchString(end.Guest.Error)
	})
}

// mayFollowFromFault reports whether a correct program can get a refusal only because of a fault. A write whose reply was lost
// may have taken effect. And a node may be missing because a session has ended, or because the process that makes it is held up.
func (j *judge) mayFollowFromFault(c failedCall) bool {
	refused := c.refusal
	lostReply := func(op *history.Op) bool {
		return !held.IsAnswered(op) && (isUpdate(op) || held.IsDelete(op)) && mayConcernSameNode(op, refused)
	}
	if slices.ContainsFunc(j.Requests(c.process, 0, refused.Call), lostReply) || j.byLastingDamage(c).ruling != "" {
		return true
	}
	if refused.Code != wire.NoNode {
		return false
	}
	covers := func(s suffering) bool { return s.covers(c.end) }
	isHeldUp := func(peer *caller) bool { return peer != c.caller && slices.ContainsFunc(peer.suffered, covers) }
	hasEnded := func(s *held.Session) bool { return s.Closed != nil && s.Closed.Seq < refused.Return }
	return slices.ContainsFunc(j.attempts.callers, isHeldUp) || slices.ContainsFunc(j.Sessions(c.process), hasEnded)
}

// mayConcernSameNode allows for parents and for sequential names. The history lacks the paths of a multi.
func mayConcernSameNode(a, b *history.Op) bool {
	first, second := string(a.Path), string(b.Path)
	return strings.HasPrefix(first, second) || strings.HasPrefix(second, first)
}
