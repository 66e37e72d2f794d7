package runchecks_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const database, app = 1, 2

func seconds(s float64) clock.Instant { return clock.Instant(s * float64(time.Second)) }

func down(server int, from, until float64) []history.Fact {
	return []history.Fact{{Kind: history.Stopped, Server: server, At: seconds(from)}, {Kind: history.Started, Server: server, At: seconds(until)}}
}

// crash is that of the app, and its restart.
func crash(at float64) []history.Fact {
	failure := &history.Guest{Failure: &history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1"}}
	return append([]history.Fact{{Kind: history.ProcessFailed, Client: history.ServerAsClient(app), At: seconds(at), Guest: failure}}, down(app, at, at+1)...)
}

func isolated(server int, from float64) []history.Fact {
	return []history.Fact{{Kind: history.FaultOn, At: seconds(from), Fault: &history.Fault{Kind: "isolate"}, Hosts: &history.Hosts{Servers: []int{server}}}}
}

func healed(server int, at float64) []history.Fact {
	f := isolated(server, at)
	f[0].Kind = history.FaultOff
	return f
}

func classOf(t *testing.T, rules engine.Rules, facts []history.Fact) outcome.Class {
	facts = append([]history.Fact{{Kind: history.Started, Server: database}, {Kind: history.Started, Server: app, At: seconds(1)}}, facts...)
	slices.SortStableFunc(facts, func(a, b history.Fact) int { return int(a.At - b.At) })
	findings := runchecks.Processes(rules, runchecks.Dependencies{app: {database}}, nil).Check(logOf(facts...)).Findings
	require.Len(t, findings, 1)
	return findings[0].Class
}

func TestAnExitForWantOfADependencyIsALimitation(t *testing.T) {
	blackout := slices.Concat(down(database, 10, 11), down(app, 10, 11))
	for name, c := range map[string]struct {
		facts []history.Fact
		want  outcome.Class
	}{
		"it is still starting":       {slices.Concat(blackout, crash(11.1)), outcome.Limitation},
		"it is down for long":        {slices.Concat(down(database, 10, 50), down(app, 10, 11), crash(41)), outcome.Limitation},
		"it is unreachable":          {slices.Concat(isolated(database, 9), down(app, 10, 11), crash(16)), outcome.Limitation},
		"it is still recovering":     {slices.Concat(down(database, 10, 11), down(app, 10, 14), crash(14.1)), outcome.Limitation},
		"it is reached only now":     {slices.Concat(isolated(database, 9), blackout, healed(database, 14), crash(14.1)), outcome.Limitation},
		"both have run for seconds":  {slices.Concat(blackout, crash(14.1)), outcome.Bug},
		"it recovered long ago":      {slices.Concat(down(database, 10, 11), down(app, 10, 30), crash(30.1)), outcome.Bug},
		"it has long been up":        {slices.Concat(blackout, crash(20)), outcome.Bug},
		"it has never been down":     {slices.Concat(down(app, 10, 11), crash(11.1)), outcome.Bug},
		"the server had started":     {slices.Concat(down(database, 10, 20), crash(10.1)), outcome.Bug},
		"the server never recovered": {slices.Concat(blackout, crash(11.1)[:2]), outcome.Bug},
	} {
		assert.Equal(t, c.want, classOf(t, engine.For(7), c.facts), name)
	}
}

func TestAFailedRecoveryNamesTheEndOfTheLastFault(t *testing.T) {
	log := logOf(history.Fact{Kind: history.FaultOff, At: seconds(7), Fault: &history.Fault{Kind: "kill"}})
	log.Call(seconds(25), history.Op{Kind: history.Probe, Process: -1})
	assert.Contains(t, runchecks.Recovers().Check(log).Findings[0].Message, "all faults were over at "+seconds(7).String())
}
