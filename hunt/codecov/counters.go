package codecov

import (
	"encoding/binary"
	"sync/atomic"
)

// Instrumented reports whether this program has coverage counters that can be read.
func Instrumented() bool { return len(counterMemory()) > 0 }

// Hits says how often each block ran. For each function that ran it has three uvarints (package, function, number of
// blocks), and then a two-bit level for each block, four to a byte.
type Hits []byte

// Levels is how many counts are told apart: at least 1, 4 and 16. Under -covermode=set only the first occurs.
const Levels = 3

func levelOf(count uint32) byte {
	switch {
	case count >= 16:
		return 3
	case count >= 4:
		return 2
	}
	return byte(min(count, 1))
}

// Counters reads this program's coverage counters. The zero value is ready for use.
type Counters struct {
	memory []atomic.Uint32
	taken  []uint32 // the sum of what Take has removed, by index in memory
}

// In memory a function has a header (number of blocks, package + 1, function) and then a counter for each block.
// All of it is zero until the function first runs.
const headerWords = 3

// Take returns what ran since the last call, and sets the counters to zero.
func (c *Counters) Take() (h Hits) {
	if c.memory == nil {
		c.memory = counterMemory()
	}
	if c.taken == nil {
		c.taken = make([]uint32, len(c.memory))
	}
	for i := 0; i+headerWords <= len(c.memory); i++ {
		if blocks := int(c.memory[i].Load()); blocks > 0 && i+headerWords+blocks <= len(c.memory) {
			h = c.takeFunction(h, i, blocks)
			i += headerWords + blocks - 1
		}
	}
	return h
}

func (c *Counters) takeFunction(h Hits, header, blocks int) Hits {
	pkg, function := int32(c.memory[header+1].Load()), c.memory[header+2].Load()
	if pkg <= 0 { // the runtime's own packages have negative numbers
		return h
	}
	before, ran := len(h), false
	for _, n := range [...]uint64{uint64(pkg - 1), uint64(function), uint64(blocks)} {
		h = binary.AppendUvarint(h, n)
	}
	for b := range blocks {
		if b%4 == 0 {
			h = append(h, 0)
		}
		if at := header + headerWords + b; c.memory[at].Load() > 0 {
			count := c.memory[at].Swap(0)
			c.taken[at] = max(c.taken[at], c.taken[at]+count) // no overflow
			h[len(h)-1] |= levelOf(count) << (b % 4 * 2)
			ran = true
		}
	}
	if !ran {
		return h[:before]
	}
	return h
}

// Restore puts back what Take has removed. A worker calls it before it exits, when Go writes the counters
// into the profile of go test -cover.
func (c *Counters) Restore() {
	for at, count := range c.taken {
		if count > 0 {
			c.memory[at].Add(count)
		}
	}
	c.taken = nil
}

// each calls visit for every block that ran.
func (h Hits) each(visit func(pkg, function, block int, level byte)) {
	for d := (decoder{rest: h}); len(d.rest) > 0; {
		pkg, function, blocks := d.uvarint(), d.uvarint(), d.uvarint()
		for i, packed := range d.bytes((blocks + 3) / 4) {
			for b := 4 * i; packed != 0; b, packed = b+1, packed>>2 {
				if packed&3 != 0 {
					visit(pkg, function, b, packed&3)
				}
			}
		}
	}
}
