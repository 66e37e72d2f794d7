package zootest_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/zootest"
)

// A checker of your own judges each run by a rule of yours.
func ExampleJudge() {
	rule := checkers.Rule{ID: "HOG", Checker: "hogs", Quote: "Nobody keeps the lock for a second.", Class: outcome.Misuse, Threat: "lock held"}
	hogs := checkers.New("hogs", []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		since := map[int]*history.Op{}
		for i := range e.Ops {
			switch op := &e.Ops[i]; op.Kind {
			case history.Acquire:
				since[op.Client] = op
				r.Examined(1)
				r.Threat("lock held", 1)
			case history.Release:
				if got := since[op.Client]; got != nil && op.CallAt.Sub(got.ReturnAt) > time.Second {
					r.Find("HOG", "kept too long", outcome.Misuse, []uint64{got.Call, op.Call}, "%s kept it from %s to %s", checkers.ClientName(op.Client), got.ReturnAt, op.CallAt)
				}
			}
		}
	})
	goTest(func(t *testing.T) { zootest.Hunt(t, zootest.World{Clients: 1}, sleeper, zootest.Judge(hogs)) })
	// Output: fails: HOG [misuse]
}

// A model of your own says what each operation may do; Porcupine looks for an order in which all of them could have been done.
// Here to read the counter and to write it is one step, as it must be for who holds a lock.
func ExampleJudge_model() {
	rule := checkers.Rule{ID: "ADD", Checker: "adding", Quote: "Who adds one adds to what is there.", Class: outcome.Bug, Threat: linear.Overlapped}
	adding := linear.New(rule, func(e *checkers.Evidence) []*linear.Object[int64] {
		db, read := &linear.Object[int64]{Name: "db"}, map[int]history.Op{}
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind == history.EffectRead {
				read[op.Client] = *op
			}
			if was := read[op.Client]; op.Kind == history.EffectWrite {
				add := func(n int64) (int64, bool) { return op.Value, n == was.Value }
				db.Steps = append(db.Steps, &linear.Step[int64]{Does: "add", Op: op, Call: was.Call, Return: checkers.End(op), Maybe: op.Status != history.OK, Do: add})
			}
		}
		return []*linear.Object[int64]{db}
	})
	goTest(func(t *testing.T) {
		zootest.Hunt(t, zootest.World{Clients: 2}, adder, zootest.Judge(adding),
			zootest.Accept("ME-effect [bug]", "ADD says it"), zootest.Accept("ME-belief [bug]", "the adders use no lock"))
	})
	// Output: fails: ADD [bug]
}

// A workload of your own has operations, which are drawn, saved and shrunk, and a program that carries them out.
func ExampleHuntScenario() {
	s := scenarios.Servers() // with its faults
	s.Program = &workloads.Program{Verbs: []string{"note.keep"}, Run: func(p *workloads.Process) {
		ctx := context.Background()
		for op, more := p.Next(ctx); more; op, more = p.Next(ctx) {
			if _, _, err := p.Client.Create(ctx, op.Path, []byte(op.Value), client.Persistent); err != nil {
				p.Client.Get(ctx, op.Path)
			}
		}
	}}
	notes := zootest.Operations(func(r *rand.Rand, who int) (ops []workloads.Op) {
		for i := range 5 {
			at := clock.Span(time.Duration(1000+r.IntN(15000)) * time.Millisecond)
			ops = append(ops, workloads.Op{Client: who, At: at, Do: "note.keep", Path: client.Path(fmt.Sprintf("/note-%d-%d", who, i)), Value: "x"})
		}
		return ops
	})
	goTest(func(t *testing.T) { zootest.HuntScenario(t, s, notes) })
	// Output: passes
}

// A fault of your own is a kind with a name. This one takes a host off the network again and again.
func ExampleKinds() {
	goTest(func(t *testing.T) { zootest.Hunt(t, zootest.World{Clients: 1}, adder, zootest.Kinds(flapping)) })
	// Output: passes
}

var flapping = sim.Register(fault.Custom{
	Info: fault.Info{Kind: "rack.flap", Summary: "the host's network goes and comes", Can: fault.AServer | fault.AClient, Takes: fault.Time | fault.Delay},
	Like: []fault.Kind{fault.Isolate},
	Draw: func(key fault.Key, c *fault.Clause) {
		c.Extra = clock.Span(key.Between(10, 50)) * clock.Span(time.Millisecond)
	},
}, func(s *sim.Strike) {
	s.Every(100*time.Millisecond, func() { s.Do(fault.Clause{Kind: fault.Isolate, For: s.Says().Extra}) })
})

// Faults that belong together are drawn together. Here a server and a client share a switch, which fails.
func ExampleFaults() {
	rack := zootest.Faults(func(r *rand.Rand) []fault.Clause {
		at, lasts := clock.Span(time.Duration(1000+r.IntN(3000))*time.Millisecond), clock.Span(6*time.Second)
		return []fault.Clause{
			{Kind: fault.Isolate, Who: fault.Server(1 + r.IntN(3)), At: at, For: lasts},
			{Kind: fault.Isolate, Who: fault.Client(1), At: at, For: lasts},
		}
	})
	goTest(func(t *testing.T) { zootest.Hunt(t, zootest.World{Clients: 1}, adder, rack) })
	// Output: passes
}
