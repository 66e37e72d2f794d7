package runchecks

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/wire"
)

func TestADeclarationThatTurnsOffACheckSaysSo(t *testing.T) {
	type step func(*history.Log)
	says := func(client int, kind history.FactKind, path wire.Path, g history.Guest) step {
		return func(l *history.Log) { l.Fact(history.Fact{Kind: kind, Client: client, Path: path, Guest: &g}) }
	}
	does := func(op history.Op) step {
		return func(l *history.Log) { l.Return(l.Call(0, op), 0, history.OK, nil) }
	}
	item := func(client int, kind history.FactKind) step {
		return says(client, kind, "jobs", history.Guest{Data: "noon"})
	}
	puts := func(client int) step { return item(client, factkind.DeclaredEnqueuing) }
	acked := func(client int) step { return item(client, factkind.DeclaredEnqueued) }
	once := func(queue wire.Path) step { return says(1, factkind.DeclaredAtMostOnce, queue, history.Guest{}) }
	permits := func(client, n int) step {
		return says(client, factkind.DeclaredPermits, "/l", history.Guest{Permits: n})
	}
	writes := func(fenced bool) step {
		return does(history.Op{Client: 1, Kind: history.EffectWrite, Name: "db", Fenced: fenced})
	}
	holds := func(client int) step { return does(history.Op{Client: client, Kind: history.Acquire, Name: "/l"}) }
	done, leads := item(3, factkind.DeclaredProcessed), says(1, history.DeclaredLeader, "/l", history.Guest{})
	const reused = "two puts have one item's name"
	for name, c := range map[string]struct {
		steps   []step
		subject string
	}{
		"two producers":            {[]step{once("jobs"), puts(1), puts(2), done, done}, reused},
		"one of them wins":         {[]step{once("jobs"), puts(1), puts(2), acked(1), done}, ""},
		"a retry, which is judged": {[]step{once("jobs"), puts(1), puts(1), done, done}, ""},
		"one of two may be lost":   {[]step{puts(1), acked(1), puts(1), acked(1), done}, reused},
		"at least once":            {[]step{puts(1), acked(1), puts(2), acked(2), done, done}, ""},
		"a misspelled queue":       {[]step{once("/jobs"), puts(1), done, done}, "at-most-once names a queue without items"},
		"an idle queue":            {[]step{once("mail"), puts(1), done, done}, ""},
		"unequal permits":          {[]step{permits(1, 2), permits(2, 3)}, "a lock has several numbers of permits"},
		"equal permits":            {[]step{permits(1, 2), permits(2, 2)}, ""},
		"two counters":             {[]step{writes(true), writes(false)}, "a counter is written with and without a token"},
		"one counter":              {[]step{writes(true), writes(true)}, ""},
		"a leader and a holder":    {[]step{leads, holds(2)}, "one name is both a lock and an election"},
		"a leader that holds":      {[]step{leads, holds(1)}, ""},
		"a built-in node":          {[]step{says(1, history.DeclaredData, "/zookeeper/config", history.Guest{})}, "a view is of a built-in node"},
		"the children of the root": {[]step{says(1, history.DeclaredChildren, "/", history.Guest{})}, ""},
	} {
		log, subject := &history.Log{}, ""
		for _, s := range c.steps {
			s(log)
		}
		for _, w := range BrokenAssumptions(log) {
			subject += w.Subject
			assert.Equal(t, warnings.NoVerdict, warnings.ResultOf(w.Kind))
		}
		assert.Equal(t, c.subject, subject, name)
	}
}

func TestATokenMustFenceOffTheDeposedLeader(t *testing.T) {
	warned := func(first, second int64) bool {
		log := &history.Log{}
		for i, token := range []int64{first, second} {
			client, session, zxid := i+1, wire.SessionID(i+1), wire.Zxid(2*i+1)
			log.Return(log.Call(0, history.Op{Client: client, Kind: history.Wire, Name: history.Handshake, Session: session}), 0, history.OK, nil)
			log.Fact(history.Fact{Kind: history.NodeCreated, Server: 1, Path: "/l/leader", Session: session, Zxid: zxid})
			log.Fact(history.Fact{Kind: history.DeclaredLeader, Client: client, Path: "/l", Guest: &history.Guest{Token: token}})
			log.Fact(history.Fact{Kind: history.NodeDeleted, Server: 1, Path: "/l/leader", Session: session, Zxid: zxid + 1})
		}
		return len(BrokenAssumptions(log)) > 0
	}
	assert.True(t, warned(7, 3))
	assert.False(t, warned(3, 7))
}
