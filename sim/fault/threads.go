package fault

import (
	"fmt"
	"strings"
	"time"
	"unicode"

	"github.com/zoobreak/zoobreak/clock"
)

// SlowThread delays one thread of a guest, while its others run. A clause with a Point is one delay of Extra. One with a Percent
// draws many, of at most Extra, from At until the guest ends.
const SlowThread Kind = "slowthread"

// longestThreadDelay keeps a delay far below any session. A longer stop is a pause or a stall.
const longestThreadDelay = clock.Span(100 * time.Millisecond)

func (c Clause) validateSlowThread() error {
	named := c.Point != "" || c.Visit != 0
	switch {
	case c.Kind != SlowThread && c.Kind != LostReply && named:
		return fmt.Errorf("%s: only %s and %s take a point and a visit", c.Kind, SlowThread, LostReply)
	case c.Kind != SlowThread:
	case c.Waits() || c.Who.Index == 0:
		return fmt.Errorf("%s needs a host with a number, and takes no trigger; write: slowthread client 1 by 50ms to 10%%", c.Kind)
	case c.Extra > longestThreadDelay:
		return fmt.Errorf("%s by %v: at most %v", c.Kind, c.Extra, longestThreadDelay)
	case named == (c.Percent != 0) || c.Percent > 100:
		return fmt.Errorf("%s needs either a percentage up to 100 (to 10%%) or a point (in Gate.pass:monitor visit 1)", c.Kind)
	case named && (c.Point == "" || c.Visit < 1 || strings.ContainsFunc(c.Point, unicode.IsSpace)):
		return fmt.Errorf("%s: a point is one word, with a visit from 1: in Gate.pass:monitor visit 1", c.Kind)
	}
	return nil
}
