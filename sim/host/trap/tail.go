package trap

import (
	"strings"

	"github.com/zoobreak/zoobreak/clock"
)

// tailLines is enough for a traceback.
const tailLines = 40

// tail is the last lines of output of an incarnation.
type tail struct {
	ring  [tailLines]tailLine
	count uint64 // of all lines
	// answered is the count when the program last connected or declared something. It got past what it said before.
	answered uint64
}

type tailLine struct {
	text string
	at   clock.Instant
}

func (t *tail) add(text string, at clock.Instant) {
	t.ring[t.count%tailLines] = tailLine{text, at}
	t.count++
}

// from returns the lines that are kept, from a number and an instant on.
func (t *tail) from(line uint64, since clock.Instant) (lines []string) {
	for i := max(line, t.count-min(t.count, tailLines)); i < t.count; i++ {
		if l := t.ring[i%tailLines]; l.at >= since {
			lines = append(lines, l.text)
		}
	}
	return lines
}

// unanswered is from, for the lines after which the program has not gone on.
func (t *tail) unanswered(line uint64, since clock.Instant) string {
	return strings.Join(t.from(max(line, t.answered), since), "\n")
}
