package programs

import (
	"regexp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// probe is the client that no fault selects. It is not a guest.
const probe = 0

// run is the history of a run with guests.
type run struct{ *held.Index }

func newRun(e *checkers.Evidence) *run { return &run{e.Index} }

// hostNamer is a history, or the result of its check.
type hostNamer interface{ HostName(client int) string }

// who names a client that may be unknown.
func who(names hostNamer, client int) string {
	if client == 0 {
		return "a client"
	}
	return names.HostName(client)
}

// closure matches what the compiler adds to the name of a function for a closure in it, which may be an inlined one of a method.
var closure = regexp.MustCompile(`^([^.]+\.(?:\([^)]+\)\.)?.+?)(?:\.\(|\.(?:func|gowrap|deferwrap)\d|-range\d)`)

// functionOf names the function that a group is in, for a signature. It leaves out closures, whose names change with inlining
// and with each edit of the function.
func functionOf(g *history.Group) string {
	name := g.Top().Name()
	if m := closure.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	return name
}

// where describes a stack by its innermost call in the program, and by its outermost call if that is another.
func where(g *history.Group) string {
	own := g.Own()
	if len(own) < 2 {
		return g.Top().String()
	}
	i := slices.IndexFunc(own, func(s history.Site) bool { return s.Origin == history.InTest })
	if i <= 0 {
		i = len(own) - 1
	}
	return own[0].String() + ", called from " + own[i].String()
}

// stallTime is how long a stall must last, or 0 if the run has not waited for progress.
func (x *run) stallTime() time.Duration {
	if x.Awaited == nil {
		return 0
	}
	return x.Awaited.Guest.Patience
}
