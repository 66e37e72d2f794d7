package catalogue

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

// naiveLock is how a naive lock is acquired.
type naiveLock interface {
	Lock(ctx context.Context) (naive.Hold, error)
}

// naively is a naive lock as programs use it.
func naively[L naiveLock](lock func(c client.Client, dir client.Path) L) drill.Locks {
	return func(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
		return holding(lock(c, dir).Lock)
	}
}

func holding(lock func(context.Context) (naive.Hold, error)) func(context.Context) (*drill.Held, error) {
	return func(ctx context.Context) (*drill.Held, error) {
		h, err := lock(ctx)
		if err != nil {
			return nil, err
		}
		return &drill.Held{Lost: h.Lost, Release: h.Unlock}, nil
	}
}

// lockPair is a naive lock and the one that does it right, in a world.
func lockPair[L naiveLock](in *scenarios.Scenario, lock func(c client.Client, dir client.Path) L) twins {
	return twins{in, drill.Turns(naively(lock), false), drill.Turns(fairLock, true)}
}

// withCounter names the counter of a scenario's turns, so that a timeline does not confuse it with the lock's znode.
func withCounter(name string, s *scenarios.Scenario) *scenarios.Scenario {
	draw := s.Ops
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		ops := draw(key, client)
		for i := range ops {
			ops[i].Value = name
		}
		return ops
	}
	return s
}

// lockTwins run in the world of the recipes, or in one in which only what triggers the mistake goes
// wrong: what it breaks by is its own idea then.
func lockTwins() map[string]twins {
	turns := func(judges ...checkers.Checker) *scenarios.Scenario { return world(drill.DrawTurns, 12, judges...) }
	effects := func() *scenarios.Scenario { return turns(checkers.Effects(), checkers.FencedEffects()) }
	nested, young := locks(), locks()
	nested.Ops = drawing(nested, drill.DrawNested, 6)
	young.OldNodes = false // a lock that goes by versions has a mistake of its own: B44
	return map[string]twins{
		"B01": lockPair(turns(), naive.NewNameless),
		"B02": lockPair(turns(), naive.NewUnsynced),
		"B03": {slow(longTurns(), 1500, 3500), drill.TurnsOf(adopted, false), drill.Turns(fairLock, true)},
		"B04": {world(drill.DrawTurns, 4), drill.Turns(taken, false), drill.Turns(tryLock, true)},
		"B10": lockPair(turns(), naive.NewAbandoned),
		"B11": lockPair(turns(), naive.NewCareless),
		"B12": lockPair(turns(), naive.NewHasty),
		"B13": lockPair(befalls(withCounter("db", effects()), fault.OnRead, fault.Pause), naive.NewUnfenced),
		"B14": lockPair(befalls(longTurns(), fault.OnAcquire, cutOff...), naive.NewUnworried),
		"B15": {befalls(longTurns(), fault.OnAcquire, cutOff...), drill.Turns(deaf, false), drill.Turns(fairLock, true)},
		"B17": lockPair(befalls(longTurns(), fault.OnAcquire, cutOff...), naive.NewTimed),
		"B18": {befalls(young, "", fault.ClockStep, fault.ClockJump), drill.TurnsOf(dated, false), drill.Turns(fairLock, true)},
		"B20": lockPair(befalls(longTurns(), "", cutOff...), naive.NewForemost),
		"B21": {befalls(nested, fault.OnAcquire, cutOff...), drill.Nested(naively(naive.NewFlagged), false), drill.Nested(reentrantLock, true)},
		"B23": {slow(effects(), 5000, 8000), drill.Turns(asking, false), drill.Turns(fairLock, true)},
		"B24": lockPair(slow(longTurns(), 5000, 8000), naive.NewGuarded),
		"B29": lockPair(befalls(untiring(longTurns()), "", fault.Reset), naive.NewWoken),
		"B30": lockPair(turns(), naive.NewPatient),
		"B31": lockPair(turns(judge.Leaks()), naive.NewLittering),
	}
}

// longTurns is locks with turns that make others wait.
func longTurns() *scenarios.Scenario {
	s := locks()
	s.Ops = drawing(s, drill.DrawLongTurns, 5)
	return s
}

// untiring is a world in which nobody gives up waiting.
func untiring(s *scenarios.Scenario) *scenarios.Scenario {
	draw := s.Ops
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		ops := draw(key, client)
		for i := range ops {
			ops[i].Within = 0
		}
		return ops
	}
	return s
}

// cutOff is what keeps a client from the service.
var cutOff = []fault.Kind{fault.Cut, fault.Isolate, fault.OneWay}

// befalls is a world in which nothing goes wrong but this, to one client or another, for up to two
// lives of a session: when it has got something, or at any time.
func befalls(s *scenarios.Scenario, on string, kinds ...fault.Kind) *scenarios.Scenario {
	s.Faults.Max = 0
	s.Story = func(key rng.Key) []fault.Clause {
		all := make([]fault.Clause, 1+key.Of("count").Below(3))
		for i := range all {
			k := key.Int(uint64(i))
			all[i] = fault.Clause{Kind: kinds[k.Of("kind").Below(uint64(len(kinds)))], Who: anyClient(k, s), At: span(k.Of("at"), 500, 12_000), On: on}
			about, _ := fault.Describe(all[i].Kind)
			if about.Takes&fault.Time != 0 {
				all[i].For = span(k.Of("for"), 1000, 8000)
			}
			if about.Takes&fault.Shift != 0 {
				all[i].Shift = fault.Signed(span(k.Of("shift"), 1000, 8000))
			}
			if on != "" {
				all[i].Nth = 1
			}
		}
		return all
	}
	return s
}

// slow is a world in which one client has a slow connection to everything, and then none for a
// while: what it has sent arrives when it has one again. Nothing else goes wrong.
func slow(s *scenarios.Scenario, from, to int64) *scenarios.Scenario {
	s.Faults.Max = 0
	s.Story = func(key rng.Key) []fault.Clause {
		who := anyClient(key, s)
		return []fault.Clause{
			{Kind: fault.SlowLink, Who: who, At: span(key.Of("slow"), 500, 2000), For: clock.Span(15 * time.Second), Extra: span(key.Of("extra"), 50, 300)},
			{Kind: fault.Isolate, Who: who, At: span(key.Of("at"), 3000, 10_000), For: span(key.Of("for"), from, to)},
		}
	}
	return s
}

func anyClient(key rng.Key, s *scenarios.Scenario) fault.Who {
	return fault.Client(int(key.Of("who").Between(1, int64(s.Clients))))
}

// span draws milliseconds.
func span(key rng.Key, from, to int64) clock.Span {
	return clock.Span(time.Duration(key.Between(from, to)) * time.Millisecond)
}

// adopted is naive.Adopted, which opens clients itself.
func adopted(p *workloads.Process) drill.Locks {
	return naively(func(c client.Client, dir client.Path) *naive.Adopted { return naive.NewAdopted(c, dir, p.Open) })
}

// dated is naive.Dated, by the calendar of the machine.
func dated(p *workloads.Process) drill.Locks {
	return naively(func(c client.Client, node client.Path) *naive.Dated { return naive.NewDated(c, node, p.Calendar) })
}

func taken(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	return holding(naive.NewTaken(c, dir).TryLock)
}

// tryLock is recipes.Lock for those who do not wait.
func tryLock(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	l := recipes.NewLock(c, dir)
	return func(ctx context.Context) (*drill.Held, error) { return drill.Granted(l.TryAcquire(ctx)) }
}

func asking(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	l := naive.NewAsking(c, dir)
	lock := holding(l.Lock)
	return func(ctx context.Context) (*drill.Held, error) {
		h, err := lock(ctx)
		if err == nil {
			h.Sure = l.Held
		}
		return h, err
	}
}

// deaf is naive.Deaf, whose function goes on until the program releases the lock.
func deaf(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	l, rt := naive.NewDeaf(c, dir), c.Runtime()
	return func(ctx context.Context) (*drill.Held, error) {
		begun, enough := rt.NewSignal("it runs"), rt.NewSignal("it has run")
		var err error
		run := rt.Spawn("run", func() {
			err = l.Run(ctx, func() { begun.Fire(); enough.Wait(context.Background()) })
			begun.Fire()
		})
		if stopped := begun.Wait(context.Background()); stopped != nil {
			return nil, stopped
		}
		if err != nil {
			return nil, err
		}
		return &drill.Held{Release: func(ctx context.Context) error {
			enough.Fire()
			if stopped := run.Wait(ctx); stopped != nil {
				return stopped
			}
			return err
		}}, nil
	}
}
