package runchecks_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

var twoRoles = runchecks.Roles{-1: "db", -2: "db", 1: "worker", 2: "worker"}

func crashWith(process int, message string) history.Fact {
	failure := &history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1", Error: message}
	return history.Fact{Kind: history.ProcessFailed, Client: process, Guest: &history.Guest{Failure: failure}}
}

func TestCrashesDifferByRoleAndError(t *testing.T) {
	const stored = "process-crash: exit code 1"
	log := logOf(crashWith(1, "job 1 is gone"), crashWith(2, "job 22 is gone"), crashWith(1, "no lease"), crashWith(-1, "no lease"))
	var parts []string
	for _, f := range runchecks.Processes(engine.Rules{}, nil, twoRoles).Check(log).Findings {
		assert.True(t, outcome.Matches(stored, f.Rule, f.Signature))
		parts = append(parts, strings.TrimPrefix(f.Signature, stored))
	}
	assert.Equal(t, []string{"; role worker; job # is gone", "; role worker; no lease", "; role db; no lease"}, parts)
}

func TestCrashesWithOneCodeShareASignature(t *testing.T) {
	a, b := crashWith(1, "it is starting up"), crashWith(2, "it is in recovery mode")
	a.Guest.Failure.Code, b.Guest.Failure.Code = "57P03", "57P03"
	found := runchecks.Processes(engine.Rules{}, nil, twoRoles).Check(logOf(a, b)).Findings
	if assert.Len(t, found, 1) {
		assert.Equal(t, "process-crash: exit code 1; role worker; error 57P03", found[0].Signature)
	}
}

// causeIn returns what NameCauses appends to a finding of a history with these events.
func causeIn(rule, events string, errors ...history.StorageError) string {
	isolate := &history.Fault{Kind: "isolate", Who: history.Target{Kind: "server", Index: 1}}
	facts := map[string]history.Fact{
		"kill": {Kind: history.Stopped, Server: 1, Cause: history.Killed}, "power": {Kind: history.Stopped, Cause: history.PowerLost},
		"client": {Kind: history.ClientStopped}, "crash": crashWith(-1, ""),
		"start": {Kind: history.Started, Server: 1}, "overdue": {Kind: history.RecoveryOverdue},
		"(": {Kind: history.FaultOn, Fault: isolate}, ")": {Kind: history.FaultOff, Fault: isolate},
	}
	log, found := &history.Log{End: &history.End{StorageErrors: errors}}, []outcome.Finding{{Checker: opname.Checker, Rule: rule}}
	for i, event := range strings.Fields(events) {
		if f, isFact := facts[event]; isFact {
			f.At = clock.Instant(i)
			log.Fact(f)
			continue
		}
		op := history.Op{Kind: history.Operation, Name: opname.Add, Status: history.OK, Call: log.Next(), Return: log.Next(), CallAt: clock.Instant(i)}
		if reason, isProbe := strings.CutPrefix(event, "probe:"); isProbe {
			op.Kind, op.Status, op.Error = history.Probe, history.Fail, reason
		}
		log.Add(op)
		if event == "lost" {
			found[0].Evidence = append(found[0].Evidence, op.Call)
		}
	}
	twoRoles.NameCauses(log, []outcome.Check{{Findings: found}})
	return strings.TrimPrefix(found[0].Signature, outcome.Finer)
}

func TestALossIsNamedByWhatLostIt(t *testing.T) {
	for events, want := range map[string]string{
		"power lost kill kept power":     "a server stopped",
		"lost kill power kept":           "a server lost power",
		"( lost power ) kept":            "a server lost power",
		"( lost ) lost kept power":       "a server was unreachable",
		"( ) lost kept client kept kill": "a server stopped",
		"power kept kill lost":           "a server lost power",
		"( kill start lost ) kept":       "a server stopped",
		"( lost kill start lost )":       "a server was unreachable",
		"lost kept":                      "",
	} {
		assert.Equal(t, want, causeIn("SET-lost", events), events)
	}
	assert.Equal(t, "a client stopped", causeIn("QUEUE-lost", "lost kept client kept kill"))
	assert.Equal(t, "a server stopped; db logs: page # is torn", causeIn("LOG-lost", "lost kill", history.StorageError{Server: 1, Message: "page 7 is torn"}))
}

func TestAnOutageIsNamedByACrashOrTheProbesError(t *testing.T) {
	assert.Equal(t, "rejected", causeIn("service-recovers", "crash start probe:starting overdue probe:rejected"))
	assert.Equal(t, "role db crashes", causeIn("service-recovers", "crash start crash"))
	assert.Empty(t, causeIn("service-recovers", "crash start"))
}

func TestALossIsBlamedOnItsCrashAndKeepsItsFormerSignature(t *testing.T) {
	for _, ackInFlight := range []bool{true, false} {
		log, roles := &history.Log{}, runchecks.Roles{-1: "db"}
		power := history.Fact{Kind: history.Stopped, Server: 1, Cause: history.PowerLost}
		write := history.Op{Kind: history.Operation, Name: opname.Add, Status: history.OK, Call: log.Next()}
		found := []outcome.Finding{{Checker: opname.Checker, Rule: "SET-lost", Signature: "SET-lost: x", Evidence: []uint64{write.Call}}}
		if ackInFlight {
			log.Fact(power)
			roles = twoRoles
		}
		write.Return = log.Next()
		log.Add(write)
		log.Fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "isolate"}})
		write.Call, write.Return = log.Next(), log.Next()
		log.Add(write)
		log.Fact(power)

		out := outcome.Outcome{Checks: []outcome.Check{{Findings: found}}}
		roles.NameCauses(log, out.Checks)
		f, matches := out.Find("SET-lost: x; a server was unreachable")
		assert.True(t, matches)
		assert.Equal(t, "SET-lost: x; a server lost power", f.Signature)
	}
}

func TestACrashIsNotBlamedOnSLF4J(t *testing.T) {
	for last, want := range map[string]string{"SLF4J(W): No SLF4J providers were found.": "exit code 1", "no lease": "exit code 1: no lease"} {
		crash := crashWith(1, "")
		crash.Guest.Failure.Message = last
		found := runchecks.Processes(engine.Rules{}, nil, twoRoles).Check(logOf(crash)).Findings
		if assert.Len(t, found, 1) {
			assert.True(t, strings.HasSuffix(found[0].Message, want), found[0].Message)
		}
	}
}

func TestASignatureWithTheLettersOfAnIDStillMatches(t *testing.T) {
	const message = "node 707a6be891788f2f is missing"
	failure := &history.ProcessFailure{Kind: history.DeclaredFailure, Message: message}
	log := logOf(history.Fact{Kind: history.ProcessFailed, Client: 1, Guest: &history.Guest{Failure: failure}})
	out := outcome.Outcome{Checks: []outcome.Check{runchecks.Processes(engine.Rules{}, nil, twoRoles).Check(log)}}

	f, found := out.Find("process-fail: " + runchecks.Shape(message))
	assert.True(t, found)
	assert.Equal(t, "process-fail: node # is missing", f.Signature)
	_, found = out.Find("process-fail: " + runchecks.Shape("node 707a6be891788f2f is stale"))
	assert.False(t, found)
}
