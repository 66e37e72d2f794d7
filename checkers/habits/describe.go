package habits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
)

// describe says what has stopped, when, and after which error. It also returns the positions that show that.
func (t *Traffic) describe(s state) (message string, evidence []uint64) {
	usual := "lasts"
	if gap := time.Duration(s.Gap); gap >= apart {
		usual = "pauses for at most " + gap.Round(100*time.Millisecond).String()
	}
	message = fmt.Sprintf("the habit %q never began", s.Class)
	if s.last != nil {
		message = fmt.Sprintf("the habit %q stopped at %s, last in %s", s.Class, s.last.to, t.index.HostName(s.last.process))
		evidence = append(evidence, s.last.position)
	}
	if e, found := t.errorBehind(s); found {
		message += fmt.Sprintf("; at %s %s", e.at, e.text)
		evidence = append(evidence, e.position)
	}
	lack := "No process had it"
	if s.inOne {
		lack = "That process had no watch and sent no request"
	}
	const ending = "%s. %s in the last %s, all after the faults; without faults it %s"
	return fmt.Sprintf(ending, message, lack, s.silence.Round(time.Second), usual), evidence
}

// mishap is something that has gone wrong for a process.
type mishap struct {
	at       clock.Instant
	position uint64
	process  int
	own      bool // it is the failure of the habit's own request or call
	text     string
}

// errorBehind returns the likeliest reason why a habit has stopped: its own last failure, or else the mishap of its last process
// that is nearest to its end, or else that of any process.
func (t *Traffic) errorBehind(s state) (mishap, bool) {
	var last sighting
	if s.last != nil {
		last = *s.last
	}
	all := slices.Concat(t.failedRequests(s.Class), t.otherMishaps(s.Class))
	all = slices.DeleteFunc(all, func(m mishap) bool {
		switch {
		case s.last == nil: // nothing ties another error to a habit that never began
			return !m.own
		case s.Kind == Alive || s.Kind == Ephemeral: // their cause comes before their end
			return m.at > last.to
		}
		return m.at < last.to || m.at > t.now
	})
	if len(all) == 0 {
		return mishap{}, false
	}
	rank := func(m mishap) int { return slices.Index([]bool{m.own, m.process == last.process, true}, true) }
	return slices.MinFunc(all, func(a, b mishap) int {
		if a.own && b.own {
			return cmp.Compare(b.at, a.at)
		}
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.at.Sub(last.to).Abs(), b.at.Sub(last.to).Abs()))
	}), true
}

// failedRequests leaves out the refusals of other classes, which are routine in most programs, and repeated ones.
func (t *Traffic) failedRequests(habit Class) (all []mishap) {
	for i := range t.index.Ops {
		op := &t.index.Ops[i]
		isUnderWay := op.Status == history.Pending && t.now.Sub(op.CallAt) < held.ReplyTime
		if op.Kind != history.Wire || op.Client == 0 || op.Status == history.OK || isUnderWay {
			continue
		}
		c, known := t.classOf(op)
		m := mishap{at: op.CallAt, position: op.Call, process: op.Client, own: c == habit}
		request := strings.TrimSpace(op.Name+" "+string(op.Path)) + " of " + t.index.HostName(op.Client)
		switch {
		case known && !held.IsAnswered(op):
			m.text = request + " got no reply"
		case m.own && op.CallAt <= t.healed.Add(held.LeastRecovery):
			m.own, m.text = false, fmt.Sprintf("%s failed: %v", request, op.Code)
		default:
			continue
		}
		all = append(all, m)
	}
	return all
}

func (t *Traffic) otherMishaps(habit Class) (all []mishap) {
	for i := range t.index.Facts {
		f := &t.index.Facts[i]
		m := mishap{at: f.At, position: f.Seq, process: f.Client}
		switch {
		case f.Kind == factkind.AttemptFailed:
			name := f.Guest.Statement.Name
			m.own = habit == Class{Attempt, t.shapeOfName(name)}
			m.text = fmt.Sprintf("the attempt %q of %s failed: %s", name, t.index.HostName(f.Client), f.Guest.Error)
		case f.Kind == history.SessionExpired:
			m.process = t.index.Session(f.Session).Client
			m.text = "the session of " + t.index.HostName(m.process) + " expired"
		case f.Kind == history.Dialed && f.Guest.Error != "":
			m.text = t.index.HostName(f.Client) + " could not connect: " + f.Guest.Error
		case f.Kind == history.ClientStopped:
			m.text = t.index.HostName(f.Client) + " was killed"
		}
		if m.text != "" && m.process != 0 {
			all = append(all, m)
		}
	}
	return all
}
