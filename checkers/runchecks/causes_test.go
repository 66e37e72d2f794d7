package runchecks_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// lostStore is a run in which a store fails to start twice after a fault at 10s. A client uses it through an API that crashes once.
type lostStore struct {
	apiError                     string
	apiFirst, recovers, isUnused bool
	replicas                     int
}

// followers returns the rules of the findings that are linked to the store's crash.
func (c lostStore) followers(t *testing.T) (rules []string) {
	const api, store, client = -1, -2, 1
	log := &history.Log{End: &history.End{At: clock.Instant(time.Minute), Uses: map[int][]int{client: {-api}, api: {-store}}}}
	add := func(second time.Duration, kind history.FactKind, process int, text string) {
		failure := &history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1", Error: text}
		log.Fact(history.Fact{At: clock.Instant(second * time.Second), Kind: kind, Client: process, Guest: &history.Guest{Failure: failure}})
	}
	add(0, history.ClientStarted, client, "")
	add(0, history.Started, store, "")
	if c.apiFirst {
		add(5, history.ProcessFailed, api, c.apiError)
		add(6, history.Started, api, "")
	}
	add(10, history.Stopped, store, "")
	for _, at := range []time.Duration{11, 12} {
		add(at, history.Started, store, "")
		add(at, history.ProcessFailed, store, "bad file")
	}
	add(13, history.ProcessFailed, api, c.apiError)
	add(14, history.Started, api, "")
	if c.recovers {
		add(15, history.Started, store, "")
	}
	if c.isUnused {
		delete(log.End.Uses, api)
	}
	roles := runchecks.Roles{api: "api", store: "store", client: "worker"}
	for i := range c.replicas {
		roles[store-i] = "store"
	}
	check := runchecks.Processes(engine.For(engine.Latest), nil, roles).Check(log)
	assert.Len(t, check.Findings, 2, check.Reason)
	for _, rule := range []string{"lock-granted", "ME-effect", "SET-lost", "process-fail", "final-check", "goroutine-leak"} {
		check.Findings = append(check.Findings, outcome.Finding{Rule: rule, Signature: rule, Evidence: []uint64{log.Facts[0].Seq}})
	}
	roles.LinkCauses(log, []outcome.Check{check})
	for _, f := range check.Findings {
		if f.Follows.Rule != "" {
			assert.Equal(t, "process-crash: exit code 1; role store; bad file", f.Follows.Signature)
			rules = append(rules, f.Rule)
		}
	}
	return rules
}

func TestOnlyWhatALostServerExplainsFollowsFromIt(t *testing.T) {
	const refused = "connection refused"
	wait := []string{"lock-granted"}
	for c, want := range map[lostStore][]string{
		{apiError: refused}:                           {"process-crash", "lock-granted"},
		{apiError: refused, apiFirst: true}:           wait,
		{apiError: "the balance is negative"}:         wait,
		{apiError: "AssertionError: two connections"}: wait,
		{apiError: refused, recovers: true}:           nil,
		{apiError: refused, isUnused: true}:           nil,
		{apiError: refused, replicas: 3}:              nil,
	} {
		assert.Equal(t, want, c.followers(t), "%+v", c)
	}
}
