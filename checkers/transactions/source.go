package transactions

import (
	"cmp"
	"fmt"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Step is one step of a transaction, as a driver gets it and a history records it. Its numbers are positive.
type Step struct {
	Op     string `json:"op"`
	Table  int    `json:"table,omitempty"`
	Key    int    `json:"key,omitempty"` // it is in one table only
	Value  int    `json:"value,omitempty"`
	Millis int    `json:"ms,omitempty"`
}

// The values of Step.Op.
const (
	Append = "append" // adds Value to the end of the list at Key, which it creates if there is none
	Read   = "read"
	Sleep  = "sleep" // leaves the transaction open for Millis
)

// MaxTables is how many tables a system must have.
const MaxTables = 4

// Shape is what the transactions of one run look like. Each shape shows bugs that others hide: a database locks a row that exists
// in another way than one that does not, and the locks of one table's index can cover for a missed conflict.
type Shape struct {
	Keys          int `json:"keys,omitempty"`            // that are in use at one time
	Tables        int `json:"tables,omitempty"`          // over which they are spread
	AppendsPerKey int `json:"appends_per_key,omitempty"` // after which a new key takes its place
	Steps         int `json:"steps,omitempty"`           // the most reads and appends of a transaction
	StallMillis   int `json:"stall_ms,omitempty"`        // the mean length of a stall inside a transaction
}

// DrawShape draws the shape of a run.
func DrawShape(key rng.Key) Shape {
	return Shape{
		Keys:          rng.Pick(key.Of("keys"), 2, 4, 4, 8),
		Tables:        rng.Pick(key.Of("tables"), 1, MaxTables, MaxTables, MaxTables),
		AppendsPerKey: rng.Pick(key.Of("appends"), 2, 4, 8, 32),
		Steps:         rng.Pick(key.Of("steps"), 3, 4, 4, 8),
		StallMillis:   rng.Pick(key.Of("stall"), 2, 15, 40, 40),
	}
}

// orDefaults completes the shape of a plan that was written by hand.
func (s Shape) orDefaults() Shape {
	return Shape{cmp.Or(s.Keys, 4), cmp.Or(s.Tables, MaxTables), cmp.Or(s.AppendsPerKey, 8), cmp.Or(s.Steps, 4), cmp.Or(s.StallMillis, 15)}
}

// Validate returns an error that begins with the name of a field that is out of its range.
func (s Shape) Validate() error {
	for _, f := range []struct {
		name        string
		value, most int
	}{
		{"keys", s.Keys, 1000}, {"tables", s.Tables, MaxTables}, {"appends_per_key", s.AppendsPerKey, 10_000},
		{"steps", s.Steps, 100}, {"stall_ms", s.StallMillis, 10_000},
	} {
		if f.value < 0 || f.value > f.most {
			return fmt.Errorf("%s is %d; it must be 1 to %d", f.name, f.value, f.most)
		}
	}
	return nil
}

// Source makes the transactions of a run, without their values. All clients share it, so that they contend for the same keys.
type Source struct {
	Shape Shape
	// appends counts those of each slot. A slot is a sequence of keys, of which one is in use at a time.
	appends []int
}

// One read in oldReads is of the slot's previous key, whose last appends would otherwise stay unseen until the final read.
// One step in stalls is followed by a stall.
const oldReads, stalls = 16, 6

// Draw returns the next transaction. IntN returns a random number below its argument.
func (s *Source) Draw(intN func(int) int) (steps []Step) {
	shape := s.Shape.orDefaults()
	if s.appends == nil {
		s.appends = make([]int, shape.Keys)
	}
	for range 1 + intN(shape.Steps) {
		slot, op := intN(shape.Keys), []string{Read, Append}[intN(2)]
		generation := s.appends[slot] / shape.AppendsPerKey
		if op == Append {
			s.appends[slot]++
		} else if generation > 0 && intN(oldReads) == 0 {
			generation--
		}
		steps = append(steps, s.Step(op, 1+generation*shape.Keys+slot))
		if intN(stalls) == 0 {
			steps = append(steps, Step{Op: Sleep, Millis: 1 + intN(2*shape.StallMillis)})
		}
	}
	return steps
}

// Step returns a read of a key, or an append to it. Key 1 is in table 1 whatever the shape, so runs that write it while they start
// can share their start-up.
func (s *Source) Step(op string, key int) Step {
	return Step{Op: op, Table: 1 + (key-1)%s.Shape.orDefaults().Tables, Key: key}
}

// Reads counts the reads among steps. The result of a transaction has a list for each.
func Reads(steps []Step) (n int) {
	for _, s := range steps {
		if s.Op == Read {
			n++
		}
	}
	return n
}
