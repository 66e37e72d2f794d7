package record

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
	"github.com/zoobreak/zoobreak/net"
)

// A storm is one error in stormRate rounds a second or more, for stormTime, and without a pause of stormPause. A loop that
// sleeps for 100 ms between its attempts is none.
const (
	stormRate  = 15
	stormTime  = 3 * time.Second
	stormPause = 500 * time.Millisecond
	// roundTime is how long one attempt may go on printing the same error, as for each of several addresses.
	roundTime = 2 * time.Millisecond
	// maxStreaks bounds the different errors that are followed at once.
	maxStreaks = 32
	// maxQuote is how many bytes of a line are examined and quoted.
	maxQuote = 300
	// maxUnread bounds the lines that wait to be examined.
	maxUnread = 256
	// maxNoted and maxAfterNote bound the storms of one incarnation, and the lines that are examined after its first.
	maxNoted, maxAfterNote = 8, 20_000
)

// storms notes the errors that one incarnation repeats in its output. The judge decides whether it is retrying.
type storms struct {
	streaks          []*streak
	noted, afterNote int

	began, latest clock.Instant // the first and the last line since the last pause
	unread        []timedLine

	accepted map[net.Conn]bool // the open connections that other processes have dialed
	requests int               // how often something has arrived on those
}

type timedLine struct {
	text     string
	at       clock.Instant
	requests int // as in storms, at that time
}

// streak is the recent occurrences of one error.
type streak struct {
	shape         string
	lines, rounds int
	first, latest clock.Instant // the beginnings of those rounds
	// prompted counts the rounds before which a request has arrived, and requests is as in the latest.
	prompted, requests int
	noted              *recorded.RepeatedError // nil until it is a storm
}

func newStreak(shape string, l timedLine) streak {
	return streak{shape: shape, lines: 1, first: l.at, latest: l.at, requests: l.requests}
}

// countRequest sees each event of the host's network.
func (all *storms) countRequest(ev net.Event) {
	switch {
	case ev.Kind == net.Accepted:
		if all.accepted == nil {
			all.accepted = map[net.Conn]bool{}
		}
		all.accepted[ev.Conn] = true
		all.requests++
	case ev.Kind == net.Received && all.accepted[ev.Conn]:
		all.requests++
	case ev.Kind == net.Closed:
		delete(all.accepted, ev.Conn)
	}
}

// watchForStorm examines lines only once they have come for as long as a storm lasts. Most programs pause before that, and
// finding the level and the shape of each line would take a seventh of their runs.
func (r *Recorder) watchForStorm(line string, at clock.Instant) {
	all := &r.storms
	if all.noted >= maxNoted || all.afterNote >= maxAfterNote || r.cfg.Client == 0 {
		return
	}
	if at.Sub(all.latest) >= stormPause {
		all.began, all.unread = at, all.unread[:0]
	}
	all.latest = at
	all.unread = append(all.unread, timedLine{line[:min(len(line), maxQuote)], at, all.requests})
	if at.Sub(all.began) < stormTime && len(all.unread) < maxUnread {
		return
	}
	for _, l := range all.unread {
		all.afterNote += min(all.noted, 1)
		r.countError(l)
	}
	all.unread = all.unread[:0]
}

func (r *Recorder) countError(l timedLine) {
	line := strings.ToValidUTF8(l.text, "")
	if !isError(line) {
		return
	}
	message := logline.Message(line)
	s := r.storms.add(logline.Shape(message), l)
	if s == nil {
		return
	}
	s.noted = &recorded.RepeatedError{
		Process: r.cfg.Client, Name: r.cfg.Name, Shape: s.shape, Message: message, Since: s.first, Noticed: l.at, Until: l.at,
		Lines: s.lines, Rounds: s.rounds, Prompted: max(s.prompted, r.answersWith(message, s.first)),
	}
	r.storms.noted++
	all := &r.cfg.Log.RepeatedErrors
	*all = append(*all, s.noted)
}

// answersWith counts the calls to which a server has given an error since an instant.
func (r *Recorder) answersWith(message string, since clock.Instant) (answers int) {
	if r.IsClient() || message == "" {
		return 0
	}
	for i := range r.cfg.Log.Ops {
		if op := &r.cfg.Log.Ops[i]; op.Client > 0 && op.ReturnAt >= since && strings.Contains(op.Error, message) {
			answers++
		}
	}
	return answers
}

// isError reports whether a line states an error. The frames of a stack, and its heading in Python, say nothing about which.
func isError(line string) bool {
	if line == "" || line[0] == ' ' || line[0] == '\t' || strings.HasPrefix(line, "Traceback ") {
		return false
	}
	level, named := logline.LevelOf(line)
	if named && level != logline.Warning {
		return level >= logline.Failure
	}
	return logline.MentionsFailure(line)
}

// add counts an occurrence, and returns its streak if that has just become a storm.
func (all *storms) add(shape string, l timedLine) *streak {
	at := l.at
	all.streaks = slices.DeleteFunc(all.streaks, func(s *streak) bool { return at.Sub(s.latest) >= stormPause })
	i := slices.IndexFunc(all.streaks, func(s *streak) bool { return s.shape == shape })
	if i < 0 {
		if len(all.streaks) < maxStreaks {
			s := newStreak(shape, l)
			all.streaks = append(all.streaks, &s)
		}
		return nil
	}
	s := all.streaks[i]
	s.lines++
	if at.Sub(s.latest) < roundTime {
		return nil
	}
	if l.requests > s.requests {
		s.prompted++
	}
	s.rounds, s.latest, s.requests = s.rounds+1, at, l.requests
	lasted := at.Sub(s.first)
	switch {
	case s.noted != nil:
		s.noted.Until = at
		return nil
	case lasted < stormTime:
		return nil
	case float64(s.rounds) >= stormRate*lasted.Seconds():
		return s
	}
	*s = newStreak(shape, l) // a slow beginning must not hide a later storm
	return nil
}
