package silence

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// leastRepeats is how many successful calls, or turns at a lock, show that a program repeats them.
const leastRepeats = 2

const ceasedShape = "no call follows a failure"

// ceases returns the lull of a series whose last call has failed, if more were due. All has the series of the same name.
func (m moment) ceases(s *series, all []*series) []lull {
	failed := s.last()
	if failed == nil || failed.Kind != factkind.AttemptFailed || s.wasKilled() || m.now.Sub(failed.At) < held.Reaction {
		return nil
	}
	peers := slices.DeleteFunc(slices.Clone(all), func(o *series) bool { return o == s || o.wasKilled() })
	if !m.moreWereDue(s, peers) || m.mayHaveLostRole(s, all) {
		return nil
	}
	if s.exit == nil {
		return []lull{{m.ceased(s), failed.At, max(m.dueAt(failed.At), failed.At.Add(2*s.longestPause()))}}
	}
	if s.exit.At.Sub(failed.At) > held.Recently || isExplained(m.Index, s.exit) {
		return nil
	}
	x := s.suspect(returnsShape, returnsHeadline, failed.Seq, s.exit.Seq)
	x.Innocent, x.Message = returnsInnocent, fmt.Sprintf("%s; the program returned at %s, although others go on with that call", m.lastFailure(s), s.exit.At)
	return []lull{{x, failed.At, s.exit.At.Add(m.wait.Stay)}}
}

// ceased returns the suspect of a running process whose last call has failed.
func (m moment) ceased(s *series) Suspect {
	x := s.suspect(ceasedShape, "Calls cease after a failure", s.last().Seq)
	x.Innocent, x.Message = "the end of its work, or a long backoff", fmt.Sprintf("%s; no such call has followed by %s", m.lastFailure(s), m.now)
	return x
}

func (m moment) lastFailure(s *series) string {
	return fmt.Sprintf("%q failed for %s at %s: %s", s.name, m.HostName(s.process), s.last().At, oneLine(s.last().Guest.Error))
}

// IsCeased reports whether a signature is that of calls which cease after a failure.
func IsCeased(signature string) bool {
	return strings.HasPrefix(signature, signatureOf(string(recorded.Attempt), "")) && strings.HasSuffix(signature, outcome.Finer+ceasedShape)
}

// FiniteCalls returns those signatures for the attempts that were repeated, and that every process has ceased before a fact.
// In a run without faults, their work has come to its end.
func FiniteCalls(log *history.Log, until *history.Fact) (signatures []string) {
	byName, names := seriesOf(&history.Log{Facts: log.Facts[:slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.Seq == until.Seq })]})
	for _, name := range names {
		isRepeated := slices.ContainsFunc(byName[name], func(s *series) bool { return len(s.ended) >= leastRepeats })
		if isRepeated && !slices.ContainsFunc(byName[name], func(s *series) bool { return !s.isOver(until.At) }) {
			signatures = append(signatures, signatureOf(string(recorded.Attempt), name+outcome.Finer+ceasedShape))
		}
	}
	return signatures
}

// moreWereDue reports whether the work of a series is endless, as far as the run shows. It is not if a peer has stopped after a
// success, after as many calls, or at about the same time. A program that returns has usually finished, so then some peer must go on.
func (m moment) moreWereDue(s *series, peers []*series) bool {
	hasFinished := func(o *series) bool {
		if o.last() == nil || !o.isOver(m.now) {
			return false
		}
		return succeeded(o.last()) || len(o.ended) == len(s.ended) || o.last().At.Sub(s.last().At).Abs() <= held.Recently
	}
	goesOn := func(o *series) bool { return !o.isOver(m.now) && len(o.successes()) >= leastRepeats }
	switch {
	case slices.ContainsFunc(peers, hasFinished):
		return false
	case slices.ContainsFunc(peers, goesOn):
		return true
	}
	return s.exit == nil && len(s.successes()) >= leastRepeats
}

// mayHaveLostRole reports whether the calls may have been the task of a leader or an owner, and their process is a standby now.
func (m moment) mayHaveLostRole(s *series, all []*series) bool {
	failed, worked := s.last(), s.successes()
	recent := cmp.Or(append(worked[max(0, len(worked)-leastRepeats):], failed)...)
	lastSuccess := cmp.Or(held.Last(s.ended, succeeded), failed)
	takesOver := func(o *series) bool {
		return o.process != s.process && o.calledIn(lastSuccess.At, m.now) && !o.calledIn(recent.Guest.Since, lastSuccess.At)
	}
	if len(worked) >= leastRepeats && slices.ContainsFunc(all, takesOver) {
		return true
	}
	return s.exit == nil && m.standsBy(s.process, recent, failed)
}

// standsBy reports whether a process has given up or lost something since a fact, and waits for its next turn. One that has had
// several turns since its last call has failed is no standby.
func (m moment) standsBy(process int, since, failed *history.Fact) bool {
	isEarlierOrOthers := func(h *held.Hold) bool { return h.Client != process || h.From < failed.Seq }
	if len(slices.DeleteFunc(slices.Clone(m.Locks()), isEarlierOrOthers)) >= leastRepeats {
		return false
	}
	endedTerm := func(h *held.Hold) bool {
		return h.Client == process && h.Election && h.EndAt >= since.Guest.Since && h.Until != held.Endless // also during that call
	}
	waits := func(w *held.Wait) bool { return w.Client == process }
	if slices.ContainsFunc(m.Holds(), endedTerm) || slices.ContainsFunc(m.Waits(), waits) {
		return true
	}
	lostNode := func(n *held.Node) bool { return n.Client == process && !n.Exists() && n.Deleted > since.Seq }
	looks := func(op *history.Op) bool { return held.IsAboutNode(op) && m.stillWaits(op) }
	return slices.ContainsFunc(m.Nodes(), lostNode) && slices.ContainsFunc(m.Requests(process, since.Seq, held.Endless), looks)
}

func oneLine(text string) string {
	return cmp.Or(strings.Join(strings.Fields(text), " "), "no message")
}
