package delays

import (
	"math/bits"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Point is a place at which a thread can be delayed. Places with one name and weight share their count of visits.
type Point struct {
	Name   string
	Weight Weight
	Own    bool // it is known to be in the code under test
}

// Name returns that of a point. It has no line, so it survives edits. The subject may be empty.
func Name(method string, action recorded.Action, subject string) string {
	name := strings.TrimSuffix(method+":"+string(action)+":"+subject, ":")
	return strings.Join(strings.Fields(strings.ToValidUTF8(name, "?")), "_")
}

// Weight is how likely a point is drawn. Libraries have far more points than their users, and would use up the time for delays.
type Weight int

// The weights. A point of the user's is drawn with the percentage of the fault.
const (
	OfUser   Weight = 64
	OfRecipe Weight = 32
	OfClient Weight = 4 // the layers through which each request passes
)

// octaves is how many of the ranges of visits 1, 2 to 3, 4 to 7 and so on can have a delay. Each is as likely to have one, so
// code that seldom runs gets most.
const octaves = 8

// MaxVisits is how many visits of a point count.
const MaxVisits = 1<<octaves - 1

// Brief is the longest length of a fault whose delays all overlap freely. Hundreds of those fit into a second, and they
// reorder the threads that need no reply.
const Brief = 4 * time.Millisecond

// draw returns the visits of a point that a fault delays, and for how long.
func draw(key rng.Key, e *fault.Entry, index int, p Point, narrow bool) (all []Delay) {
	c := e.Clause
	d := Delay{For: time.Duration(c.Extra), entry: e, index: index, point: p, visit: c.Visit}
	if c.Point == p.Name && c.Visit <= MaxVisits {
		all = append(all, d)
	}
	for first := uint64(1); c.Percent > 0 && bits.Len64(first) <= octaves; first *= 2 {
		if k := key.Of(p.Name).Int(first); k.Chance(uint64(c.Percent)*uint64(p.Weight), 100*uint64(OfUser)) {
			const halvings = 4
			d.For = max(1, time.Duration(c.Extra)>>k.Of("length").Below(halvings))
			d.visit = int(first + k.Of("visit").Below(first))
			d.yields = k.Of("yields").Chance(7, 8) && (narrow || time.Duration(c.Extra) > Brief)
			d.gathers = !narrow && k.Of("gathers").Chance(1, 2)
			all = append(all, d)
		}
	}
	return all
}
