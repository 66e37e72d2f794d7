package machine

import (
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Traits are the values in which real hosts differ although they run the same program from the same instant. Programs seed
// generators from them, and hosts with equal seeds would draw equal election timeouts for ever. Each is an offset that lasts
// for the whole run, so no clock goes back at a restart.
type Traits struct {
	Skew   time.Duration // of the wall clock; below MaxSkew
	Uptime time.Duration // of the monotonic clock
	PID    int           // of process ids
	Port   int           // of ephemeral ports
}

// MaxSkew is less than any message takes. So without a clock fault, no host receives a timestamp from its future.
const MaxSkew = slots * 2 * time.Microsecond

// Each trait's range has so many slots. The stride is coprime to that, and puts hosts with close numbers far apart.
const slots, stride = 48, 19

// DrawTraits returns the traits of the host that has a number in the history. Among 48 consecutive numbers all traits
// differ whatever the keys are, the skews by a microsecond or more. Beyond that they differ by chance.
func DrawTraits(key rng.Key, number int) Traits {
	slot := int64((number%slots + slots) * stride % slots)
	draw := func(name string, limit int64) int64 {
		width := limit / slots
		return slot*width + int64(key.Of("traits").Of(name).Below(uint64(width/2)))
	}
	return Traits{
		Skew:   time.Duration(draw("skew", int64(MaxSkew))),
		Uptime: time.Duration(draw("uptime", int64(1000*time.Second))),
		PID:    int(draw("pid", 8000)),
		Port:   int(draw("port", 10000)),
	}
}
