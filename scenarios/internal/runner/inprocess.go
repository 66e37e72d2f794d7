package runner

import (
	"slices"
	"time"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
	"github.com/zoobreak/zoobreak/sim/host/planned"
	"github.com/zoobreak/zoobreak/sim/resource"
	"github.com/zoobreak/zoobreak/workloads"
)

// runInBubble is Run for a scenario with in-process guests.
func runInBubble(s *resolved.Scenario, p *resolved.Plan, o Options) (out *outcome.Outcome, clean bool) {
	o.Guest.Key, o.Guest.Schedule = p.Key.Of("guests"), p.Schedule
	o.Guest.KnownLoop, o.Guest.Date = knownLoop(o.KnownLoops), p.Date
	o.Guest.RealInputs = o.Look != nil
	o.Guest.RestsPollers = !p.Rules.GuestPollsTakeNoTime
	o.Shared = 0 // a checkpoint would lack the goroutines
	for o.tape = range o.sessions(s, p) {
		out, clean = runSession(s, p, o)
		if out != nil {
			break
		}
	}
	return out, clean
}

// runSession has no outcome if the run must be repeated without its snapshot. No Go function has started then.
func runSession(s *resolved.Scenario, p *resolved.Plan, o Options) (out *outcome.Outcome, clean bool) {
	var w *world
	err := guest.Run(o.Guest, func(b *guest.Bubble) {
		w = build(s, p, o, b)
		out, clean = w.conclude(withoutSecondStart(w.run(w.phases())))
	})
	if w != nil && !w.finished { // the watchdog has ended the run, and left its history to this goroutine
		out = w.finish(err)
	}
	if out == nil && err != nil {
		out = maskOutcome(s.Secrets.Cautious(), s.Secrets.Cautious(), failed(s, p, runchecks.Failure(abortOf(err))))
	}
	return out, clean && err == nil
}

// knownLoop returns a guest.Options.KnownLoop for the signatures.
func knownLoop(signatures []string) func(*guest.Loop) bool {
	if len(signatures) == 0 {
		return nil
	}
	return func(l *guest.Loop) bool { return slices.Contains(signatures, guestchecks.LoopSignature(l.Stack)) }
}

// bubbleRuntime implements guestRuntime for in-process guests.
type bubbleRuntime struct {
	bubble *guest.Bubble
	w      *world
	ops    planned.Table[workloads.Op]
}

func openBubble(w *world) guestRuntime {
	w.bubble.Use(w.sim.Kernel)
	guest.Share(w.bubble, w.deployment.Workload())
	services := w.deployment.ServiceNames()
	guest.Share(w.bubble, &services)
	w.bubble.Divide(w.plan.Duration / history.Periods)
	w.bubble.WatchTest(w.resetting(w.testFailed()))
	w.cleanups = gotest.Begin(!w.plan.Rules.NoTestCleanups)
	ops := make(planned.Table[workloads.Op], w.plan.Clients)
	guest.Share(w.bubble, &ops)
	return bubbleRuntime{w.bubble, w, ops}
}

func (r bubbleRuntime) Add(spec guest.Spec, role resolved.Role) deployment.Guest {
	g := &inProcessGuest{w: r.w, role: role, server: spec.Supervisor != nil, ops: r.ops}
	rules := r.w.plan.Rules
	spec.OwnFiles = !rules.GuestsUseRealFiles
	if spec.Index > 0 && role.Kind.Controlled && !rules.ExitsEndTheWorker {
		exited := r.w.deployment.SuperviseGoClient(spec.Index)
		spec.Exits = func(x guest.Exit) { exited(x, g.startedAt, g.process.End) }
	}
	g.process = r.bubble.NewProcess(spec)
	g.setSkew(r.w.plan.TraitsOf(spec).Skew)
	return g
}

func (r bubbleRuntime) Effect(q resource.Request, reply resource.Reply) { r.bubble.Effect(q, reply) }

func (r bubbleRuntime) Echo(f func(process, line string)) { r.bubble.Echo(f) }

func (r bubbleRuntime) Census() []history.Fact { return r.bubble.Census() }

func (r bubbleRuntime) Limits() []history.Limit { return r.bubble.Limits() }

func (r bubbleRuntime) Err() error { return r.bubble.Err() }

func (r bubbleRuntime) Teardown() bool { return r.bubble.Teardown() }

// inProcessGuest implements deployment.Guest. Package guest leaves its methods out of the stacks that it reports.
type inProcessGuest struct {
	process guest.Incarnation
	role    resolved.Role
	ops     planned.Table[workloads.Op]
	server  bool
	started bool
	stagger time.Duration // the skew that the stock runtime cannot give its clock

	w         *world
	startedAt clock.Instant
}

func (g *inProcessGuest) Start(ops []workloads.Op) {
	g.startedAt = g.w.now()
	if g.started {
		g.process = g.process.Next()
	}
	if client := g.process.Index(); 1 <= client && client <= len(g.ops) {
		g.ops[client-1] = ops
	}
	switch g.started = true; {
	case g.role.Probe != nil:
		g.process.Probe(g.role.Probe)
	case g.server:
		g.process.Serve(g.staggered(g.role.Run))
	case g.role.RunOps != nil:
		g.process.Start(g.staggered(func(p *guest.Process) { g.role.RunOps(p, ops) }))
	default:
		g.process.Start(g.staggered(g.role.Run))
	}
}

func (g *inProcessGuest) Clocks() sim.Clocks { return g.process.Clock() }
func (g *inProcessGuest) Alive() bool        { return g.process.Alive() }
func (g *inProcessGuest) Declares() bool     { return g.process.Declares() }
func (g *inProcessGuest) Hold()              { g.process.Hold() }
func (g *inProcessGuest) Unhold()            { g.process.Unhold() }
func (g *inProcessGuest) Pause()             { g.process.Pause() }
func (g *inProcessGuest) Resume() int        { return g.process.Resume() }

func (g *inProcessGuest) Stop() {
	if !g.w.hasStoppedGuest {
		g.w.hasStoppedGuest = true
		g.w.noteMemory(false)
	}
	g.process.Stop()
}

func (g *inProcessGuest) Kill() {
	g.process.Kill()
	g.w.noteMemory(true)
}
