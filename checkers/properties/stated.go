package properties

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// stated is a condition of one incarnation.
type stated struct {
	*condition
	became *history.Fact // the statement that last made it false
	late   *history.Fact // the first that made it true only after its time was up
	missed *history.Fact // the statement that had made it false then
}

// statements follows the conditions that programs state.
type statements struct {
	log    *history.Log
	wait   *recorded.Wait
	healed clock.Instant // the end of the faults; programs that must finish run between that and the wait
	open   map[int]map[string]*stated
	all    []*condition
}

func statedConditions(log *history.Log, end *history.Fact) []*condition {
	s := &statements{log: log, wait: end.Guest.Wait, healed: end.Guest.Wait.Since, open: map[int]map[string]*stated{}}
	for i := 0; i < len(log.Facts) && log.Facts[i].Seq < end.Seq; i++ {
		switch f := &log.Facts[i]; {
		case f.Kind == history.Healed:
			s.healed = min(s.healed, f.At)
		case endsProgram(f):
			s.end(f)
		case f.Kind == factkind.UnreadableEventually && f.Guest != nil:
			s.withdraw(f)
		case f.Kind == factkind.DeclaredEventually && statementOf(f) != nil:
			s.state(f, statementOf(f))
		}
	}
	return s.all
}

func endsProgram(f *history.Fact) bool {
	return f.Kind == history.Returned || f.Kind == history.ClientStopped || f.Kind == history.Stopped && f.Client != 0
}

func (s *statements) state(f *history.Fact, says *recorded.Statement) {
	if s.open[f.Client] == nil {
		s.open[f.Client] = map[string]*stated{}
	}
	c := s.open[f.Client][says.Name]
	if c == nil {
		tally := recorded.Property{Kind: recorded.Eventually, Name: says.Name, Judged: 1}
		c = &stated{condition: &condition{tally: tally, finding: newFinding(eventually, says.Name)}}
		s.open[f.Client][says.Name], s.all = c, append(s.all, c.condition)
	}
	switch {
	case !says.Holds && !c.broken:
		c.became = f
		c.finding.Evidence, c.reason = []uint64{f.Seq}, s.becameFalse(f)
	case says.Holds && c.broken && c.late == nil && s.falseFor(c, f.At) > s.wait.Converge:
		c.late, c.missed = f, c.became
	}
	c.observe(says.Holds, f.At, s.wait)
}

func (s *statements) becameFalse(f *history.Fact) string {
	return fmt.Sprintf("it became false for %s at %s", s.log.HostName(f.Client), f.At)
}

// falseFor returns how long a broken condition has been false without faults.
func (s *statements) falseFor(c *stated, now clock.Instant) time.Duration {
	return now.Sub(max(c.became.At, s.healed))
}

// outlived reports whether a program that ends with a broken condition has had its time. One may make it false as it shuts
// down, so it must also have been false for longer than a passing relapse.
func (s *statements) outlived(c *stated, now clock.Instant) bool {
	limit := s.healed.Add(s.wait.Converge)
	return s.falseFor(c, now) > s.wait.Converge || c.became.At <= limit && limit < now && s.falseFor(c, now) > s.wait.Stay
}

// end decides the conditions of a program that has returned or was killed. A fault can cut off only what precedes the wait.
func (s *statements) end(f *history.Fact) {
	returned := f.Kind == history.Returned
	for _, c := range s.open[f.Client] { //tidy:order-free decides each by itself
		c.ended = true
		switch {
		case returned && c.broken && s.outlived(c, f.At):
			s.fail(c, c.became, f, "does not hold when the program ends")
		case returned && c.late != nil && c.late.At <= s.wait.Since:
			s.fail(c, c.missed, c.late, "holds only")
		case returned && c.broken:
			c.tally.Judged, c.tally.EndedFalse = 0, 1
		case c.broken || f.At < s.healed:
			c.tally.Judged = 0
		}
	}
	delete(s.open, f.Client)
}

func (s *statements) fail(c *stated, became, last *history.Fact, what string) {
	c.overdue = true
	c.finding.Evidence = []uint64{became.Seq, last.Seq}
	c.finding.Message = fmt.Sprintf("%q %s at %s, after %s without faults: %s",
		c.tally.Name, what, last.At, last.At.Sub(s.healed).Round(time.Second), s.becameFalse(became))
}

// withdraw ends the conditions that an unreadable statement may be about. The next readable one begins them anew.
func (s *statements) withdraw(f *history.Fact) {
	for name, c := range s.open[f.Client] { //tidy:order-free marks each
		if mayName(f.Guest.Data, name) {
			c.ended, c.tally.Judged, c.tally.Unreadable = true, 0, 1
			delete(s.open[f.Client], name)
		}
	}
}

// mayName reports whether the text of an unreadable statement begins with a name, or ends within it.
func mayName(text, name string) bool {
	text = strings.TrimSuffix(strings.TrimLeft(text, `"'`), "...")
	quoted := strconv.Quote(name)
	for _, spelling := range []string{name, quoted[1 : len(quoted)-1]} {
		rest, begins := strings.CutPrefix(text, spelling)
		next, _ := utf8.DecodeRuneInString(rest)
		if begins && !unicode.IsLetter(next) && !unicode.IsDigit(next) || strings.HasPrefix(spelling, text) {
			return true
		}
	}
	return false
}
