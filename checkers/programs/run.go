package programs

import (
	"regexp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/private"
)

// probe is the client that no fault selects. It is not a guest.
const probe = 0

// run is the history of a run with guests, indexed.
type run struct {
	*checkers.Evidence
	healed   *history.Fact // nil: the faults never ended
	censuses []*census     // the first is at the end of the settle time; more follow while a leak is suspected
	guests   []*guest      // that have dialed or returned, in that order
	// contenders are the processes that have an AcquireBegan.
	contenders map[int]bool
	holdRules  bool                  // see history.Guest.HoldRules
	stallTime  time.Duration         // the Patience of ProgressAwaited, or 0
	sent       map[int][]*history.Op // set by the first requestsBetween
	zooKeeper  bool                  // see hasSessions
}

// census is what the programs had at one instant.
type census struct {
	*history.Fact
	goroutines, connections []*history.Fact
}

// guest is what one client did in its last incarnation.
type guest struct {
	client   int
	born     uint64 // position at which the incarnation began
	dials    []*history.Fact
	returned *history.Fact
}

func newRun(e *checkers.Evidence) *run {
	x := &run{Evidence: e, contenders: map[int]bool{}, holdRules: private.Of(e.Log).HoldRules}
	x.zooKeeper = slices.ContainsFunc(e.Ops, func(op history.Op) bool { return op.Kind == history.Wire && isHandshake(&op) })
	for i := range e.Facts {
		switch f := &e.Facts[i]; f.Kind {
		case history.Healed:
			x.healed = f
		case history.ClientStopped:
			*x.guest(f.Client) = guest{client: f.Client, born: f.Seq}
		case history.Returned:
			x.guest(f.Client).returned = f
		case history.AcquireBegan:
			x.contenders[f.Client] = true
		default:
			x.indexDetail(f)
		}
	}
	return x
}

func (x *run) indexDetail(f *history.Fact) {
	switch {
	case f.Guest == nil:
	case f.Kind == history.Dialed:
		g := x.guest(f.Client)
		g.dials = append(g.dials, f)
	case f.Kind == history.ProgressAwaited:
		x.holdRules, x.stallTime = x.holdRules || f.Guest.HoldRules, f.Guest.Patience
	case f.Kind == history.Census:
		x.holdRules = x.holdRules || f.Guest.HoldRules
		x.censuses = append(x.censuses, &census{Fact: f})
	case f.Guest.Group == nil || len(x.censuses) == 0:
	case f.Kind == history.Blocked:
		c := x.censuses[len(x.censuses)-1]
		c.goroutines = append(c.goroutines, f)
	case f.Kind == history.LeftOpen:
		c := x.censuses[len(x.censuses)-1]
		c.connections = append(c.connections, f)
	}
}

// stoppedAt returns when all programs were told to stop, or clock.Never.
func (x *run) stoppedAt() clock.Instant {
	if len(x.censuses) == 0 {
		return clock.Never
	}
	return x.censuses[0].Guest.Since
}

func (x *run) guest(client int) *guest {
	if i := slices.IndexFunc(x.guests, func(g *guest) bool { return g.client == client }); i >= 0 {
		return x.guests[i]
	}
	x.guests = append(x.guests, &guest{client: client})
	return x.guests[len(x.guests)-1]
}

// requests returns a guest's ZooKeeper requests and handshakes that were sent before a position.
func (x *run) requests(g *guest, before uint64) (all []*history.Op) {
	if len(g.dials) == 0 {
		return nil
	}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Wire && op.Client == g.client && g.born < op.Call && op.Call < before {
			all = append(all, op)
		}
	}
	return all
}

func isHandshake(op *history.Op) bool { return op.Name == history.Handshake }

// last returns the last element that satisfies is, or nil.
func last[T any](all []*T, is func(*T) bool) *T {
	for _, v := range slices.Backward(all) {
		if is(v) {
			return v
		}
	}
	return nil
}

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
