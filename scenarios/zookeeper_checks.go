package scenarios

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/crosscheck"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// crossCheckZooKeeper has two cross-checks. The witness compares what clients were told with the zxids that came with it.
// The znode model knows no zxids: it searches for any order that explains the answers, so it also shows whether a client
// could notice what another checker found.
func crossCheckZooKeeper(s *Scenario, p *Plan) CrossChecks {
	first := p.Knobs.FirstVersion
	return CrossChecks{
		Checkers: []checkers.Checker{crosscheck.Witness{Checker: witness.New(witnessConfig(s, p))}},
		Models:   []checkers.Checker{linear.OldNode(first)},
		Visibility: func(log *history.Log) func(*outcome.Finding) outcome.Visibility {
			return crosscheck.VisibilityIn(log, first)
		},
	}
}

// witnessConfig bounds how stale a read may be. A server that lost its leader answers until the sync limit is over, and a
// client leaves a paused server within its timeout. A server with a stalled stage looks alive and does not know that it
// lags. A read-only server may lag without bound.
func witnessConfig(s *Scenario, p *Plan) witness.Config {
	c := witness.Config{SessionTimeout: p.grantedSession(), Tick: Tick, Beyond: p.Beyond || p.Knobs.hindrance() != "", Aged: s.OldNodes}
	if p.Knobs.FirstSequence == 0 { // like ZooKeeper, a server takes a container whose child count overflowed for a new one
		c.Sweep = time.Duration(p.Knobs.ContainerCheck)
	}
	if p.Modes.ReadOnly || p.Knobs.hindrance() != "" {
		return c
	}
	c.Behind = SyncLimit*Tick + p.Bounds().Session
	if s.unknownGuests {
		c.Behind = max(c.Behind, SyncLimit*Tick+p.longestSession())
	}
	for _, f := range p.Faults {
		if f.Kind == fault.Stall {
			c.Behind += time.Duration(f.For)
		}
	}
	return c
}

// ModelsOf returns the checkers that may have a linearization to draw for a finding, the most specific first. Some are
// nil, and some are no models.
func (set *CheckerSet) ModelsOf(f outcome.Finding) []checkers.Checker {
	first := set.plan.Knobs.FirstVersion
	return slices.Concat([]checkers.Checker{crosscheck.Confirms[f.Checker], set.scenario.Model, linear.OldNode(first), linear.OldSubtree(first)}, set.own, set.service)
}

// withoutStrandedSpares hides the events of spares that can never join, because reconfiguration is off. They are no replicas, so
// nothing is promised of their trees. Earlier releases made such plans by shrinking.
func (set *CheckerSet) withoutStrandedSpares(log *history.Log) *history.Log {
	p, service := set.plan, set.scenario.service()
	if p.Spares == 0 || p.Modes.Reconfig || service.alwaysReconfigures || service.Name != ownService.Name {
		return log
	}
	last := p.Servers - p.Observers
	isSpare := func(f history.Fact) bool { return last-p.Spares < f.Server && f.Server <= last }
	members := *log
	members.Facts = slices.DeleteFunc(slices.Clone(log.Facts), isSpare)
	return &members
}

// byReusedVersion selects the findings about a program whose compare-and-set the knob FirstVersion has defeated. The servers
// did nothing wrong in such a run, so their checkers still count.
func (set *CheckerSet) byReusedVersion(log *history.Log) judge.Selection {
	if set.plan.Knobs.FirstVersion == 0 || set.scenario.Program == nil {
		return nil
	}
	ofProgram := append(slices.Clip(set.own), runchecks.Programs{})
	if set.scenario.Model != nil {
		ofProgram = append(ofProgram, set.scenario.Model)
	}
	return func(f outcome.Finding) bool {
		return runchecks.Named(ofProgram, f.Checker) != nil && !slices.Contains(crosscheck.OfService, f.Checker) && crosscheck.ReusesVersion(log)
	}
}

// adaptToLocalSessions leaves out the witness, if the clients whose packets it reads have local sessions.
func (set *CheckerSet) adaptToLocalSessions() {
	if !set.plan.Modes.LocalSessions || set.kind.apache == nil && !set.hasGuestModes() {
		return
	}
	for _, c := range set.cross.Checkers {
		const why = "it assumes that each session begins and ends with a transaction, and these are local"
		set.unchecked = append(set.unchecked, outcome.Unchecked{Name: c.Name(), Reason: why})
	}
	set.cross.Checkers = nil
}

// narrowWindow is a TCP window that carries less than a small tree in the time to settle, at the round trips of a slow link.
const narrowWindow = 4 << 10

// byNarrowWindow selects a server that is still catching up with a leader whose link stays slow. Writes must be committed anyway.
func (set *CheckerSet) byNarrowWindow() judge.Selection {
	window, slow := set.plan.Knobs.Window, func(c fault.Clause) bool { return c.Kind == fault.SlowLink }
	if window == 0 || window >= narrowWindow || !slices.ContainsFunc(set.plan.Lasting, slow) {
		return nil
	}
	return func(f outcome.Finding) bool { return f.Signature == "progress-of-quorum: server-left-out" }
}

// RawModel is the reference model of the servers that raw clients use.
func RawModel() model.Config {
	return model.Config{ExtendedTypes: true, MinSession: minSession, MaxSession: usualLongest}
}

// Bounds returns the settings of a plan from which checkers derive their time limits.
func (p *Plan) Bounds() progress.Bounds {
	asked := p.Session
	for _, op := range p.Ops {
		if op.Do == "move" {
			asked = max(asked, op.For)
		}
	}
	return progress.Bounds{
		Tick: Tick, SyncLimit: SyncLimit * Tick, InitLimit: InitLimit * Tick,
		Session: max(time.Duration(asked), minSession), Append: time.Duration(p.Knobs.Append),
	}
}

// The knobs within which the servers' timeouts leave room for progress. To join a leader, a server makes dozens of appends
// and a few round trips, within InitLimit.
const (
	slowestAppend = clock.Span(20 * time.Millisecond)
	leastPatience = clock.Span(50 * time.Millisecond) // of TCP, with a dial or an unanswered segment
	leastWindow   = 32
)

// hindrance says which knob may keep correct servers from making progress in time. It is empty if none does.
func (k Knobs) hindrance() string {
	var knob string
	switch {
	case k.Append > slowestAppend:
		knob = fmt.Sprintf("knobs.append is above %v", slowestAppend)
	case k.Connect != 0 && k.Connect < leastPatience:
		knob = fmt.Sprintf("knobs.connect is below %v", leastPatience)
	case k.Retransmission != 0 && k.Retransmission < leastPatience:
		knob = fmt.Sprintf("knobs.retransmission is below %v", leastPatience)
	case k.Window != 0 && k.Window < leastWindow:
		knob = fmt.Sprintf("knobs.window is below %d", leastWindow)
	default:
		return ""
	}
	return "the service did not make progress in time, and correct servers may not, because " + knob
}

// allowForKnobs makes failures of progress inconclusive if the plan's knobs can explain them.
func (set *CheckerSet) allowForKnobs() {
	why := set.plan.Knobs.hindrance()
	if why == "" {
		return
	}
	for _, list := range [][]checkers.Checker{set.own, set.service} {
		for i, c := range list {
			list[i] = judge.Unsettled(c, why)
		}
	}
	for i, c := range set.always {
		if _, is := c.(runchecks.Programs); is {
			set.always[i] = runchecks.Programs{Hindrance: why}
		}
	}
}

// progressCheckers returns the checker of progress between faults, for the plans to which it applies: the built-in servers
// and clients, with fixed members, and epochs that do not run out of zxids.
func (b *binding) progressCheckers() []checkers.Checker {
	p := b.plan
	if b.scenario.HasGuests() || b.scenario.service().Name != ownService.Name || p.Spares > 0 || p.Knobs.FirstCounter != 0 || p.Session < clock.Span(minSession) {
		return nil
	}
	return []checkers.Checker{progress.Checker(p.Bounds())}
}
