package catalogue

import (
	"context"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

func allQueues() []usage {
	queue := func(name string, p *workloads.Program, more ...checkers.Checker) usage {
		return usage{name: name, mix: drill.Mix{Base: drill.DrawItems}, availability: waits(judge.ByEmptyQueue, 0), in: always(p, append(more, judge.Order())...)}
	}
	kept := queue("locking-queue", drill.Items(locking), judge.Kept(), judge.WithoutIntrusion(judge.Exclusion()), judge.WithoutIntrusion(checkers.Lock()))
	kept.exclusive, kept.mix.Intruder, kept.intruded = true, true, "/taken"
	return []usage{
		queue("queue", drill.Items(fifo), judge.Once()),
		queue("priority-queue", drill.Items(urgentFirst), judge.Once(), judge.Priority(0)),
		queue("delay-queue", drill.DatedItems(later), judge.Once(), judge.Priority(0), judge.Due()),
		kept,
	}
}

func allValues() []usage {
	adds := drill.Mix{Base: drill.DrawCount, Variants: []drill.Variant{{Of: "counter.add", Verb: "counter.burst"}}}
	return []usage{
		{name: "counter", atRoot: true, mix: adds, in: always(drill.Count(openCounter), judge.Counter())},
		{name: "updated-value", mix: adds, in: always(drill.Count(openUpdated), judge.Counter())},
		{
			name: "value", atRoot: true, availability: waits(judge.ByUnchanged, 0), in: always(drill.Edit(openValue), judge.Value()),
			mix: drill.Mix{Base: drill.DrawEdit, Variants: []drill.Variant{{Of: "value.get", Verb: "value.next", Waits: true}}},
		},
		{name: "sequencer", keepsNodes: true, mix: drill.Mix{Base: drill.DrawNumbers}, in: always(drill.Draws(sequencer), judge.Numbers())},
	}
}

// updated is a counter that is made of recipes.Value.Update.
type updated struct{ value *recipes.Value }

func openUpdated(ctx context.Context, c client.Client, dir client.Path) (drill.Opened[drill.Counter], error) {
	v, err := openValue(ctx, c, dir)
	return drill.Opened[drill.Counter]{Use: updated{v.Use}, Close: v.Close}, err
}

func (u updated) Add(ctx context.Context, delta int64) (int64, error) {
	data, err := u.value.Update(ctx, func(old []byte) []byte { return strconv.AppendInt(nil, decimal(old)+delta, 10) })
	return decimal(data), err
}

func (u updated) Value(ctx context.Context) (int64, error) {
	e, err := u.value.Get(ctx)
	return decimal(e.Data), err
}

// decimal returns the number in a node's data, or 0.
func decimal(data []byte) int64 {
	n, _ := strconv.ParseInt(string(data), 10, 64)
	return n
}

func allConfigs() []usage {
	publish := drill.Mix{Base: drill.DrawPublish, Variants: []drill.Variant{{Of: "config.read", Verb: "config.next", Waits: true}}}
	locked := publish
	locked.Intruder = true
	return []usage{
		{name: "config", mix: publish, availability: waits(judge.ByUnchanged, 0), in: always(drill.Publish(config), judge.Config())},
		{
			name: "ready-config", mix: locked, intruded: "/publisher",
			availability: waits(judge.ByUnchanged, 0), in: always(drill.Publish(readyConfig), judge.Config()),
		},
		{
			name: "rendezvous", setsOnce: true, availability: waits(judge.ByRendezvous, 0), in: always(drill.Meeting(), judge.Meetings()),
			mix: drill.Mix{Base: drill.DrawMeeting, Intruder: true, Variants: []drill.Variant{{Of: "meet.meet", Verb: "meet.over", Waits: true}}},
		},
	}
}

func allBarriers() []usage {
	return []usage{
		{name: "barrier", mix: drill.Mix{Base: drill.DrawGates}, availability: waits(judge.ByShutGate, 0), in: always(drill.Gates(gate), judge.Gate())},
		{
			name: "double-barrier", atRoot: true, parties: mostUsers, availability: waits(judge.ByParty, 0),
			mix: drill.Mix{Base: drill.DrawPhases}, longWait: 11 * time.Second,
			in: func(p *scenarios.Plan) (*workloads.Program, []checkers.Checker) {
				return drill.PhasesOf(p.Party, doubleBarrierOf(p.Party)), []checkers.Checker{judge.Phase()}
			},
		},
		{
			name: "two-phase-commit", parties: mostUsers, partyOnly: true, mix: drill.Mix{Base: drill.DrawCommits}, availability: waits(nil, commitPatience),
			in: func(p *scenarios.Plan) (*workloads.Program, []checkers.Checker) {
				return drill.CommitsOf(p.Party, twoPhases), []checkers.Checker{judge.Commit()}
			},
		},
	}
}
