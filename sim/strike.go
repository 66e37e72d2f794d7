package sim

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Register adds a kind of fault of one's own, and returns its name, for the menus of scenarios.
// Begin is called when a clause of that kind begins, and says by its calls what happens. It is for
// variables of packages: a name that is taken panics.
func Register(kind fault.Custom, begin func(*Strike)) fault.Kind {
	if begin == nil {
		panic("sim: the fault " + string(kind.Kind) + " does nothing")
	}
	fault.Register(kind)
	strikes[kind.Kind] = begin
	return kind.Kind
}

// strikes has a row for each custom kind.
var strikes = map[fault.Kind]func(*Strike){}

// Strike is a custom fault that takes place: whom it hits, and what it can do to them. Whatever it
// has begun ends with it at the latest.
type Strike struct {
	order order
	world *World
	until clock.Instant
	ends  []func() // of what it has begun; nil where that is over
	told  bool     // something has happened, or will
	over  bool
}

func (w *World) strike(o order) (lift func(), ok bool) {
	s := &Strike{order: o, world: w, until: w.Kernel.Now().Add(time.Duration(o.For))}
	strikes[o.Kind](s)
	return s.end, s.told
}

// takesPlace is told before its parts are.
func (s *Strike) takesPlace() {
	if !s.told {
		s.told = true
		s.world.began(s.order)
	}
}

func (s *Strike) end() {
	s.over = true
	for i := range s.ends {
		s.endOf(i)
	}
}

// endOf ends one thing that the fault has begun, if it is not over yet.
func (s *Strike) endOf(i int) {
	if end := s.ends[i]; end != nil {
		s.ends[i] = nil
		end()
	}
}

// Says returns the clause: what the plan has drawn.
func (s *Strike) Says() fault.Clause { return s.order.Clause }

// Chance returns the key of whatever the clause leaves open.
func (s *Strike) Chance() fault.Key { return s.world.chance(s.order.Clause).Of("custom") }

// Mattered counts what would have gone otherwise without the fault. What Do does is counted already.
func (s *Strike) Mattered(n int) { *s.order.mattered += n }

// Do begins a fault of a built-in kind that this one is like, at once and for those whom this one
// hits. Of the clause only the parameters count; without a time it lasts as long as this one. It
// reports whether there was anything to do it to. The evidence has it as a fault of its own.
func (s *Strike) Do(c fault.Clause) bool {
	if s.over {
		return false
	}
	o := s.order
	o.Clause, o.mattered = s.part(c), s.order.entry.Part()
	if !s.world.permits(o) {
		return false
	}
	lift, ok := imposers[c.Kind](s.world, o)
	if !ok {
		return false
	}
	s.takesPlace()
	s.world.began(o)
	s.AtEnd(func() {
		lift()
		s.world.ended(o.Clause)
	})
	this := len(s.ends) - 1
	if ends := s.world.Kernel.Now().Add(time.Duration(o.For)); ends < s.until {
		s.world.later(ends, func() { s.endOf(this) })
	}
	return true
}

// part is what a part of the fault is called in the evidence, and its chance hangs on.
func (s *Strike) part(c fault.Clause) fault.Clause {
	now, own := s.world.Kernel.Now(), s.order
	c.At, c.Who, c.On, c.Of, c.Nth = clock.Span(now), own.Who, "", fault.Who{}, 0
	c.Request = ""
	if c.Who == fault.It() {
		c.Who = fault.Who{Kind: own.it.Kind, Index: own.it.Index}
	}
	left := clock.Span(s.until.Sub(now))
	if i, _ := fault.Describe(c.Kind); i.Takes&fault.Time != 0 && (c.For == 0 || c.For > left) {
		c.For = left
	}
	if !slices.Contains(own.Kind.Like(), c.Kind) {
		panic(fmt.Sprintf("sim: the fault %s does %s, and does not say that it is like that", own.Kind, c.Kind))
	}
	if err := c.Validate(); err != nil {
		panic(fmt.Sprintf("sim: the fault %s does what is none: %v", own.Kind, err))
	}
	return c
}

// After has f done a while later, unless the fault is over by then.
func (s *Strike) After(d time.Duration, f func()) {
	at := s.world.Kernel.Now().Add(d)
	if s.over || at >= s.until {
		return
	}
	s.takesPlace()
	s.world.later(at, func() {
		if !s.over {
			f()
		}
	})
}

// Every has f done now, and again and again until the fault is over.
func (s *Strike) Every(d time.Duration, f func()) {
	if d <= 0 {
		panic("sim: the fault " + string(s.order.Kind) + " does something again and again at one instant")
	}
	f()
	s.After(d, func() { s.Every(d, f) })
}

// Each has f done with every server, or client of our own, that runs where the fault hits, as an
// event of its process: in its turn, and late if that is paused or slow.
func (s *Strike) Each(f func(running Server, now clock.Now)) {
	for _, t := range s.order.on {
		if p := t.process; p != nil && p.Running() {
			s.takesPlace()
			p.Post(func() { f(p.server, p.clock.Now()) })
		}
	}
}

// AtEnd has f done when the fault ends.
func (s *Strike) AtEnd(f func()) {
	if s.over {
		panic("sim: the fault " + string(s.order.Kind) + " is over, and waits for its end")
	}
	s.ends = append(s.ends, f)
}
