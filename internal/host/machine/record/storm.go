package record

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/warnings"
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
)

// storms looks for a retry storm in the output of one incarnation. The history keeps too few lines for a checker to see one.
type storms struct {
	streaks []*streak
	warned  bool

	began, latest clock.Instant // the first and the last line since the last pause
	unread        []timedLine
}

type timedLine struct {
	text string
	at   clock.Instant
}

// streak is the recent occurrences of one error.
type streak struct {
	shape         string
	lines, rounds int
	first, latest clock.Instant // the beginnings of those rounds
}

func (s *streak) restart(at clock.Instant) {
	*s = streak{shape: s.shape, lines: 1, first: at, latest: at}
}

// watchForStorm examines lines only once they have come for as long as a storm lasts. Most programs pause before that, and
// finding the level and the shape of each line would take a seventh of their runs.
func (r *Recorder) watchForStorm(line string, at clock.Instant) {
	all := &r.storms
	if all.warned || r.cfg.Client == 0 {
		return
	}
	if at.Sub(all.latest) >= stormPause {
		all.began, all.unread = at, all.unread[:0]
	}
	all.latest = at
	all.unread = append(all.unread, timedLine{line[:min(len(line), maxQuote)], at})
	if at.Sub(all.began) < stormTime && len(all.unread) < maxUnread {
		return
	}
	for _, l := range all.unread {
		r.countError(strings.ToValidUTF8(l.text, ""), l.at)
	}
	all.unread = all.unread[:0]
}

func (r *Recorder) countError(line string, at clock.Instant) {
	if r.storms.warned || !isError(line) {
		return
	}
	message := logline.Message(line)
	s := r.storms.add(logline.Shape(message), at)
	if s == nil {
		return
	}
	if r.onlyAnswers(message, s) {
		s.restart(at)
		return
	}
	r.storms.warned = true
	lasted := at.Sub(s.first)
	noted := private.Of(r.cfg.Log)
	noted.Warnings = append(noted.Warnings, history.Warning{
		Kind: warnings.RetryStorm, Subject: s.shape,
		Message: fmt.Sprintf("%s repeated one error %.0f times a second, from %s to at least %s: %q",
			r.cfg.Name, float64(s.lines-1)/lasted.Seconds(), s.first, at, message),
		Remedy: "if it is retrying, let it back off: wait longer after each failure",
	})
}

// onlyAnswers reports whether a server logs an error because it gives it to its callers. They set the pace, and it retries nothing.
func (r *Recorder) onlyAnswers(message string, s *streak) bool {
	answers := 0
	for i := range r.cfg.Log.Ops {
		if op := &r.cfg.Log.Ops[i]; op.Client > 0 && op.ReturnAt >= s.first && strings.Contains(op.Error, message) {
			answers++
		}
	}
	return !r.IsClient() && message != "" && 2*answers >= s.rounds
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

// add counts an occurrence, and returns its streak if that is now a storm.
func (all *storms) add(shape string, at clock.Instant) *streak {
	all.streaks = slices.DeleteFunc(all.streaks, func(s *streak) bool { return at.Sub(s.latest) >= stormPause })
	i := slices.IndexFunc(all.streaks, func(s *streak) bool { return s.shape == shape })
	if i < 0 {
		if len(all.streaks) < maxStreaks {
			all.streaks = append(all.streaks, &streak{shape: shape, lines: 1, first: at, latest: at})
		}
		return nil
	}
	s := all.streaks[i]
	s.lines++
	if at.Sub(s.latest) < roundTime {
		return nil
	}
	s.rounds, s.latest = s.rounds+1, at
	lasted := at.Sub(s.first)
	switch {
	case lasted < stormTime:
		return nil
	case float64(s.rounds) >= stormRate*lasted.Seconds():
		return s
	}
	s.restart(at) // a slow beginning must not hide a later storm
	return nil
}
