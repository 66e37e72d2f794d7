package runner

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/declared"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

const (
	// unknownLease is assumed where a service records no lease. It is the default of etcd's locks.
	unknownLease = time.Minute
	// hastyBackoff is how long a program may back off in a hasty run.
	hastyBackoff = time.Minute
	// awaitStep is the least time between two looks at the history.
	awaitStep = 500 * time.Millisecond
)

// awaitsProgress reports whether the run looks for stalls. The clients of a ready workload stop by themselves, so a run that
// has one looks only if some program has waited for a lock.
func (w *world) awaitsProgress() bool {
	waits := func(f history.Fact) bool { return f.Kind == history.AcquireBegan }
	return w.plan.AwaitProgress && (w.scenario.System.ReadyWorkload() == nil || slices.ContainsFunc(w.log.Facts, waits))
}

// stopUnneeded tells the guests to stop that have made no declaration, so that the nodes stop changing and views can converge.
// It spares the clients that needed selects from the history, and real processes that are being restarted or seem to leak connections.
func (w *world) stopUnneeded(needed func(*history.Log, clock.Instant) []int) {
	if w.deployment.HasUnfinished() || declared.OpenFlows(w.log) || w.awaitsProperties() { // those waits may need any program
		return
	}
	if w.options.KeepRunning || w.awaitsHabits() {
		return
	}
	var spared []int
	if w.awaitsProgress() {
		spared = append(needed(w.look().sorted, w.now()), w.reconnecting()...)
	}
	for _, f := range w.deployment.LeakedConnections(w.now()) {
		spared = append(spared, f.Client)
	}
	spared = append(spared, w.deployment.Restarting()...)
	w.stopEarly(func(g *guestClient) bool {
		return !g.Declares() && !slices.Contains(spared, g.client) && !w.scenario.IsWorker(g.client)
	})
}

// stopEarly tells some clients to stop. If another process runs on, it notes them for the judge, since that one may need them.
func (w *world) stopEarly(isUnneeded func(*guestClient) bool) {
	runsOn := func(g *guestClient) bool { return g.Alive() && !g.stoppedEarly && !isUnneeded(g) }
	isEarly := slices.ContainsFunc(w.guests, runsOn) || w.serverDeclares()
	for _, g := range w.guests {
		if !isUnneeded(g) {
			continue
		}
		if isEarly && g.Alive() && !g.stoppedEarly {
			w.earlyStops = append(w.earlyStops, recorded.EarlyStop{Client: g.client, At: w.now()})
		}
		g.stoppedEarly, w.firstStop = true, cmp.Or(w.firstStop, w.now())
		g.Stop()
	}
}

// awaitProgress lets the programs run on while a lock, an election or a client may have stalled. A program that returns
// when it is told to stop, or dies of the signal, would hide that. Most runs need not wait at all.
func (w *world) awaitProgress() error {
	if !w.awaitsProgress() {
		return nil
	}
	start, patience := w.now(), w.stallTime()
	for {
		waited := w.now().Sub(start)
		if waited >= 2*patience || !w.undecided(patience) {
			break
		}
		if err := w.pass(max(awaitStep, waited/4)); err != nil {
			return err
		}
	}
	if w.now() > start {
		if err := w.recordWaiters(start, patience); err != nil {
			return err
		}
		limits := &history.Guest{Since: start, Patience: patience, Strict: w.scenario.GuestChecks.Strict, HoldRules: w.log.HoldRules}
		w.log.Fact(history.Fact{Kind: history.ProgressAwaited, At: w.now(), Guest: limits})
	}
	return nil
}

// logView identifies what a look at the history sees. Operations return only while the kernel runs.
type logView struct {
	at         clock.Instant
	events     uint64
	ops, facts int
}

// looks keeps the results of the last look at the history, because most runs take several at the instant when the faults end.
type looks struct {
	of      logView
	sorted  *history.Log
	decided bool // Undecided was false
}

// look returns the results for the history as it is now.
func (w *world) look() *looks {
	if now := (logView{w.now(), w.sim.Kernel.Events(), len(w.log.Ops), len(w.log.Facts)}); w.lastLook.sorted == nil || w.lastLook.of != now {
		w.lastLook = looks{of: now, sorted: w.log.Sorted()}
	}
	return &w.lastLook
}

// undecided is guestchecks.Undecided. Patience follows from the history too.
func (w *world) undecided(patience time.Duration) bool {
	l := w.look()
	l.decided = l.decided || !guestchecks.Undecided(l.sorted, w.now(), patience)
	return !l.decided
}

// stallTime is how long a lock or an election may rightly be without progress after the faults. Besides the usual time to
// converge, the lease of a lost holder must run out, and a client that backs off may sleep for as long as the faults lasted.
func (w *world) stallTime() time.Duration {
	return w.convergeTime(w.expectsRule(ofStalls)) + cmp.Or(guestchecks.LongestLease(w.log), unknownLease) + w.plan.Duration
}

// session is the scenario's session timeout, or the longest that a program was granted if that is longer.
func (w *world) session() time.Duration {
	return max(w.scenario.Session, guestchecks.LongestLease(w.log))
}

// convergeTime is how long declarations have to come true. The nodes of a killed program stay until its lease runs out.
// The setting settle lengthens it, unless the test expects that it runs out.
func (w *world) convergeTime(expected bool) time.Duration {
	checks, usual := w.scenario.GuestChecks, 30*time.Second+max(8*w.scenario.Session, w.session())
	if !expected {
		usual = max(usual, checks.LeastConverge)
	}
	converge := cmp.Or(checks.Converge, usual+2*w.scenario.Backoff)
	if w.options.Hasty {
		return min(converge, properties.UsualRecovery(w.session())+hastyBackoff)
	}
	return converge
}

// longBackoff is for how long a program may rest after a failed attempt, or stay without a session.
func (w *world) longBackoff() time.Duration {
	if w.options.Hasty {
		return hastyBackoff
	}
	return held.LongBackoff
}

// awaitDeploy runs past the plan's duration, until the graceful restarts are over.
func (w *world) awaitDeploy() error { return w.passWhile(deployment.Forever, w.sim.Deploying) }

// awaitScaledFaults runs past the plan's duration, until faults that were made longer have had their time.
func (w *world) awaitScaledFaults() error {
	defer func() { w.faultsOver = true }()
	for w.sim.ScaledFaultsEnd() > w.now() {
		if err := w.pass(w.sim.ScaledFaultsEnd().Sub(w.now())); err != nil {
			return err
		}
	}
	return nil
}

// followSessions lengthens the times after the faults by what the longest session or lease exceeds the scenario's. A
// program may have to wait for an abandoned session to expire, and then for its own. After a long outage they grow by
// the backoff too.
func (w *world) followSessions() {
	s, granted := w.scenario, slices.Max(append(w.sim.SessionTimeouts(), 0))
	isLong := s.LongestSession > 0 && granted > resolved.FormerSessionLimit
	if !w.plan.FollowSessions && !isLong {
		return
	}
	excess := max(0, granted-s.Session)
	s.Session, s.Settle = s.Session+excess, s.Settle+2*(excess+s.Backoff)
	if s.GuestChecks.Patience > 0 {
		s.GuestChecks.Patience += excess + s.Backoff
	}
	if isLong {
		w.followLongSession(granted)
	}
}

// followLongSession lengthens the times that are fixed, or that a test has set, and that suffice only up to the former limit.
func (w *world) followLongSession(granted time.Duration) {
	s, beyond := w.scenario, granted-resolved.FormerSessionLimit
	s.Settle = max(s.Settle, 2*granted+held.ElectionTime)
	if s.GuestChecks.Converge > 0 {
		s.GuestChecks.Converge += 2 * beyond
	}
	s.SessionPatience = 7 * beyond // go-zookeeper/zk waits almost seven sessions for the answer to a handshake
}
