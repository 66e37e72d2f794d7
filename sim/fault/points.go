package fault

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Crash points are events inside an unmodified guest, which need no failpoints in its source. The
// goroutine that reaches one waits there until the fault has begun. Only tier B has them.
const (
	OnDiskCall  = "diskcall"
	OnRenamed   = "renamed"
	OnNetWrite  = "netwrite"
	OnSyncPoint = "syncpoint"
)

// Goroutine is the stage of a guest server: the one goroutine that reached the clause's crash point.
const Goroutine = "goroutine"

// AtCrashPoint reports whether the clause waits for a crash point.
func (c Clause) AtCrashPoint() bool {
	return c.On == OnDiskCall || c.On == OnRenamed || c.On == OnNetWrite || c.On == OnSyncPoint
}

func (c Clause) holdsGoroutine() bool { return c.Kind == Stall && c.Stage == Goroutine }

func (c Clause) validateCrashPoint() error {
	switch {
	case c.holdsGoroutine() && !c.AtCrashPoint():
		return fmt.Errorf("stall: stage goroutine needs a crash point: on %s, %s or %s", OnDiskCall, OnNetWrite, OnSyncPoint)
	case c.On == OnSyncPoint && !c.holdsGoroutine():
		// A process killed there could keep a lock that all guests share, in a library's package variable.
		return fmt.Errorf("%s: on %s, the only fault is: stall it stage goroutine", c.Kind, c.On)
	}
	return nil
}

// crashPoints draws up to three faults at crash points of servers, in half of the plans.
func (s swarm) crashPoints(key rng.Key) (all []Clause) {
	if len(s.Points) == 0 || s.ClientsOnly || key.Chance(1, 2) {
		return nil
	}
	for i := range 1 + key.Of("count").Below(3) {
		k := key.Int(i)
		of := rng.Pick(k.Of("of"), Leader(), Server(int(k.Of("server").Between(1, int64(s.Servers)))))
		c := s.atPoint(k, of)
		c.At, c.For = s.at(k.Of("at")), s.length(k.Of("for"))
		if c.holdsGoroutine() && k.Of("short").Chance(1, 2) {
			c.For = between(k.Of("for"), time.Millisecond, s.Session/5)
		}
		all = append(all, c)
	}
	return all
}

// atPoint draws a fault at one of the next crash points of a server, and leaves At and For to the
// caller. The menu must have Points.
func (m Menu) atPoint(key rng.Key, of Who) Clause {
	c := Clause{Kind: Stall, Who: It(), On: rng.Pick(key.Of("point"), m.Points...), Of: of}
	orders := uint64(6) // of magnitude: the count goes up to 32
	if c.On == OnSyncPoint {
		orders = 10
	} else {
		kinds := slices.DeleteFunc([]Kind{Kill, PowerLoss, PowerLoss, Pause}, func(k Kind) bool { return !slices.Contains(m.Kinds, k) })
		c.Kind = rng.Pick(key.Of("kind"), append(kinds, Stall)...)
	}
	if c.Kind == Stall {
		c.Stage = Goroutine
	}
	c.Nth = 1 + int(key.Of("nth").Below(1<<key.Of("order").Below(orders)))
	return c
}
