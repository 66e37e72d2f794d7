package supervisor

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
)

func TestRestartsRunOutIfNothingExplainsTheExits(t *testing.T) {
	w := newWorld(false, Spec{})
	w.program = func(n int) { w.exit(n, Exit{Code: 1}) }
	w.start(db)
	w.runUntil(100)
	assert.Len(t, w.starts[db], 7)
	w.heal()
	w.runUntil(200)
	assert.Equal(t, []clock.Instant{sec(101), sec(105)}, w.starts[db][7:])
	assert.Equal(t, w.Policy.Hopeless, w.Patience())
}

func TestRestartsOutlastAnyOutage(t *testing.T) {
	w := runningWorld(Spec{}, Spec{DependsOn: []int{db}, OnFailure: true})
	w.program = func(n int) {
		if n == app && w.Status(db).State == Down {
			w.exit(app, Exit{Code: 1})
		}
	}
	w.kill(db)
	w.program(app)
	w.runUntil(600)
	assert.InDelta(t, 20, len(w.starts[app]), 5, "they become rarer")
	w.start(db)
	w.heal()
	assert.Empty(t, w.complaints())
	assert.Equal(t, sec(601), w.Status(app).StartedAt)
}

func TestAServerIsHeldUntilItsDependencyIsReady(t *testing.T) {
	for ready, want := range map[float64]float64{0: 10.52, 12: 12.08, 99: 14} {
		w := runningWorld(Spec{Remote: true}, Spec{DependsOn: []int{db}})
		w.healthy = func(int) bool { return w.now >= sec(ready) }
		for _, n := range []int{app, db} {
			w.kill(n)
			w.notify(PowerReturned, n)
		}
		w.runUntil(30)
		assert.Equal(t, sec(10), w.Status(db).StartedAt)
		assert.InDelta(t, want, w.Status(app).StartedAt.Sub(0).Seconds(), 0.001)
	}
}

func TestHealthChecksRunSideBySideFromTheStart(t *testing.T) {
	w, initiated := newWorld(false, Spec{Health: true}, Spec{Health: true}), false
	w.healthy = func(n int) bool {
		initiated = initiated || n == app
		return initiated
	}
	w.notify(StartBegan, 0)
	w.start(db)
	w.start(app)
	w.runUntil(2)
	assert.True(t, w.Status(db).Ready)
	assert.Equal(t, 2, w.parallel)
	assert.Empty(t, w.timers, "nothing is checked once all are ready")
}

func TestWhatWasReadyMustBeReadyAgain(t *testing.T) {
	const never = 1e6
	member := Spec{Remote: true, Role: "member", DependsOn: []int{db}}
	for name, c := range map[string]struct {
		readyAt [3]float64 // they are due at 22 s
		lasting []int
		action  bool
		want    []string
	}{
		"all are":                     {},
		"just in time":                {readyAt: [3]float64{21.9}},
		"minutes late":                {readyAt: [3]float64{0, 150}, want: []string{"app: late"}},
		"never":                       {readyAt: [3]float64{0, never}, want: []string{"app: unhealthy"}},
		"the dependency is blamed":    {readyAt: [3]float64{never, never, never}, want: []string{"db: unhealthy"}},
		"a lasting fault":             {readyAt: [3]float64{never, never, never}, lasting: []int{db}},
		"one that it does not need":   {readyAt: [3]float64{never}, lasting: []int{app}, want: []string{"db: unhealthy"}},
		"an action removes a member":  {readyAt: [3]float64{0, never}, action: true},
		"it cannot remove a lone one": {readyAt: [3]float64{never}, action: true, want: []string{"db: unhealthy"}},
	} {
		w := runningWorld(Spec{Remote: true}, member, member)
		w.healthy = func(n int) bool { return w.now >= sec(c.readyAt[n-1]) }
		if c.action {
			w.notify(ActedOn, 0)
		}
		w.heal(c.lasting...)
		assert.Equal(t, c.want, w.complaints(), name)
		assert.LessOrEqual(t, w.parallel, 1, "these checks share a host")
	}
}

func TestASlowCrashLoopIsNoRecovery(t *testing.T) {
	w := runningWorld(Spec{}, Spec{DependsOn: []int{db}, Container: true, OnFailure: true})
	w.reboot(db)
	w.program = func(int) { w.at(w.now.Add(8*time.Second), func() { w.exit(app, Exit{Code: 1}) }) }
	w.exit(app, Exit{Code: 1})
	w.heal()
	assert.Equal(t, []string{"app: app keeps exiting"}, w.complaints())
}

func TestAWorkerThatQuitsHasNotFinished(t *testing.T) {
	worker := Spec{DependsOn: []int{db}, Container: true, MayFinish: true}
	w := runningWorld(Spec{}, worker, worker)
	w.exit(other, Exit{})
	w.reboot(db)
	w.exit(app, Exit{})
	w.heal()
	assert.Regexp(t, `^\[app: app is not running: it has exited with 0 [^:]*$`, w.complaints())
}

func TestTheBuiltInProbeSucceedsWhenAllContainersAreReady(t *testing.T) {
	for _, estimates := range []bool{false, true} {
		w := newWorld(estimates, Spec{Container: true}, Spec{Container: true})
		w.healthy = func(n int) bool { return n == db || w.now > sec(3.5) }
		w.start(db)
		w.start(app)
		if !estimates {
			w.heal()
		}
		w.notify(ProbeBegan, 0)
		w.runUntil(10)
		assert.Equal(t, []string{"unhealthy", ""}, w.attempts)
		assert.False(t, w.Probing())
	}
}

func TestAWorkerIsObservedAfterItSeemsReady(t *testing.T) {
	for name, c := range map[string]struct {
		hasCheck bool
		exit     *Exit // ten seconds after each start
		lastBeat float64
		want     []string
	}{
		"it works":                   {hasCheck: true, lastBeat: 1e6},
		"its heartbeat is old":       {hasCheck: true, lastBeat: 9, want: []string{"db: unhealthy"}},
		"it fails after its warm-up": {exit: &Exit{Code: 1}, want: []string{"db: db keeps exiting"}},
		"it is a periodic task":      {exit: &Exit{}},
	} {
		w := runningWorld(Spec{Container: true, Thorough: c.hasCheck, OnFailure: true, Always: true, DependsOn: []int{app}}, Spec{})
		w.healthy = func(int) bool { return !c.hasCheck || w.now < sec(c.lastBeat+30) }
		w.reboot(app)
		if c.exit != nil {
			w.program = func(n int) { w.at(w.now.Add(10*time.Second), func() { w.exit(n, *c.exit) }) }
		}
		w.reboot(db)
		w.Send(Event{Kind: Recover, Workers: []int{db}})
		assert.Equal(t, c.want, w.complaints(), name)
	}
}
