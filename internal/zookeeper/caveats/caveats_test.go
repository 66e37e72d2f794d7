package caveats

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

func TestShapesKeepWordsAndDropIdentifiers(t *testing.T) {
	for _, c := range [][2]string{
		{"/", "/"},
		{"/feed/config", "/feed/config"},
		{"/lock/_c_9f86d081884c7d65-lock-0000000012", "/lock/*-lock-*"},
		{"/lock/_c_123e4567-beef-12d3-a456-426614174000-__READ__", "/lock/*-READ"},
		{"/lock/9f86d081884c7d65__rlock__0000000003", "/lock/*-rlock-*"},
		{"/rounds/7/10.0.1.2:80", "/rounds/*/*"},
		{"/members/client-A", "/members/client-*"},
	} {
		assert.Equal(t, "delete:"+c[1], new(classes).of(&history.Op{Name: "delete", Path: wire.Path(c[0])}).name)
	}
}

func TestManyNamesInOneDirectoryAreData(t *testing.T) {
	var cs classes
	for letter := 'a'; letter <= 'z'; letter++ {
		cs.of(&history.Op{Name: "delete", Path: wire.Path("/users/x" + string(letter))})
	}
	require.Len(t, cs.all, mostSiblings+1)
	assert.Equal(t, "delete:/users/*", cs.all[mostSiblings].name)
}

func TestAClauseCanNameAnyClass(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		op := history.Op{Name: "getChildren2", Path: wire.Path(rapid.String().Draw(t, "path")), Watches: rapid.Bool().Draw(t, "watch")}
		c := fault.Clause{Kind: fault.Reset, Who: fault.It(), On: fault.OnReply, Of: fault.Client(2), Nth: 1}
		c.Request = new(classes).of(&op).name
		parsed, err := fault.Parse(c.String())
		require.NoError(t, err)
		require.Equal(t, c, parsed)
		require.Equal(t, c, fault.Recorded(c.Record()))
	})
	for _, trigger := range []string{"acquire [#1]", "reply [#0]", "reply []", "reply [#1", "reply [delete:/n-001]"} {
		_, err := fault.Parse("on " + trigger + " 1 reset it")
		assert.ErrorContains(t, err, "class of requests", trigger)
	}
}

func TestTheMiddleOfTheLineDoesNotDependOnWhoWatchesFirst(t *testing.T) {
	nodes := []wire.Path{1: "/n-1", 2: "/n-2", 3: "/n-3"}
	for _, order := range [][2]int{{2, 3}, {3, 2}} {
		var l line
		watch := func(client, owner int) int {
			return l.answered(&history.Op{Client: client, Name: "getData", Path: nodes[owner], Watches: true, Status: history.OK})
		}
		for client := 1; client <= 3; client++ {
			l.answered(&history.Op{Client: client, Name: "create", Path: nodes[client], Status: history.OK})
		}
		assert.Zero(t, watch(1, 1), "the holder watches its own node")
		assert.Zero(t, watch(order[0], order[0]-1))
		assert.Equal(t, 2, watch(order[1], order[1]-1))
	}
}

func TestLinesListThePairsThatNoRunFired(t *testing.T) {
	sum := Sum(nil, Pairs{"multi": {lostReply: 0, expiry: 0}})
	assert.Empty(t, Lines(sum, true))
	sum = Sum(sum, Pairs{"multi": {lostReply: 2}, holder: {cutOff: 1}})
	const count = "Aimed faults: tried 2 of 3 ways to disturb a request, a holder or a waiter"
	assert.Equal(t, []string{count + "; -v lists the others."}, Lines(sum, false))
	assert.Equal(t, []string{count + ". These did not:", "  multi: expiry"}, Lines(sum, true))
}
