package runchecks_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestFindingsFromTheSupervisorsFacts(t *testing.T) {
	ofApp := func(kind history.FactKind, g history.Guest) history.Fact {
		return history.Fact{Kind: kind, Server: app, Client: history.ServerAsClient(app), Guest: &g}
	}
	exit := func(byPolicy, atStart bool) history.Fact {
		away := &recorded.Absence{Server: database, How: "refused", AtStart: atStart}
		failure := &history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1", Away: away, ByPolicy: byPolicy}
		return ofApp(history.ProcessFailed, history.Guest{Failure: failure})
	}
	const (
		crashes = "process-crash: exit code 1; role app"
		early   = "process-crash: a server exits at its start while a dependency is down; role app"
		missing = "service-recovers: a server is not ready again; role app"
		late    = "service-recovers: a server is ready late; role app"
	)
	roles := runchecks.Roles{history.ServerAsClient(app): "app"}
	for name, c := range map[string]struct {
		exit  history.Fact
		end   history.FactKind
		want  []string
		notes int
	}{
		"its restart helps":           {exit(true, false), factkind.ReadyAgain, nil, 1},
		"it helps late":               {exit(true, false), factkind.ReadyLate, []string{late}, 1},
		"it does not help":            {exit(true, true), factkind.NotReadyAgain, []string{crashes, missing}, 0},
		"it has no policy":            {exit(false, false), factkind.ReadyAgain, []string{crashes}, 0},
		"it has none, and is booting": {exit(false, true), factkind.ReadyAgain, []string{early}, 0},
	} {
		log := logOf(c.exit, ofApp(c.end, history.Guest{}))
		out := outcome.Outcome{Checks: []outcome.Check{
			runchecks.Processes(engine.For(engine.Latest), nil, roles).Check(log), runchecks.Recovers().Check(log),
		}}
		roles.NameCauses(log, out.Checks)
		var signatures []string
		for _, f := range out.Findings() {
			signatures = append(signatures, f.Signature)
		}
		assert.ElementsMatch(t, c.want, signatures, name)
		assert.Len(t, roles.RestartNotes(log), c.notes, name)
	}
}

func TestErrorsAfterTheWaitForARecoveryAreLeftOut(t *testing.T) {
	log := &history.Log{Ops: []history.Op{
		{Kind: history.Probe, Status: history.Fail, ReturnAt: 30, Error: "404"},
		{Kind: history.Probe, Status: history.Fail, ReturnAt: 31, Error: "connection refused"},
	}}
	assert.Len(t, runchecks.UntilGivenUp(log).Ops, 2)
	log.Fact(history.Fact{Kind: history.RecoveryOverdue, At: 10, Guest: &history.Guest{Patience: 20}})
	assert.Equal(t, log.Ops[:1], runchecks.UntilGivenUp(log).Ops)
}
