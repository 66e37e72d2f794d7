package caveats

import (
	"maps"
	"slices"
	"strings"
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
		assert.Equal(t, "delete:"+c[1], nameOf(new(Classes), wire.Request{Op: wire.OpDelete, Path: wire.Path(c[0])}))
	}
}

func nameOf(cs *Classes, r wire.Request) string {
	c, _ := cs.Of(1, &r)
	return c.Name
}

func namesOf(cs *Classes) []string { return slices.Sorted(maps.Keys(cs.byName)) }

func TestManyNamesInOneDirectoryAreData(t *testing.T) {
	learned, spelled := new(Classes), &Classes{BySpelling: true}
	for i := range 26 {
		r := wire.Request{Op: wire.OpGetData, Path: wire.Path("/users/x" + strings.Repeat("y", i))}
		learned.Of(1, &r)
		spelled.Of(1, &r)
	}
	assert.Equal(t, []string{"getData:/users/*"}, namesOf(learned))
	assert.Len(t, namesOf(spelled), mostSiblings+1)
}

func TestARunShowsWhichWordsAreIDs(t *testing.T) {
	for _, shape := range []string{"/job-*", "/jobs/*", "/jobs/*/status", "/*-done"} {
		var cs Classes
		var selectors []string
		for _, id := range []string{"KQZWTB", "MMXRPL", "A7QZ2B", "ZZTOPS", "WHISKY", "PLUGHX", "XYZZYQ"} {
			_, selectors = cs.Of(1, &wire.Request{Op: wire.OpCreate, Path: wire.Path(strings.Replace(shape, "*", id, 1))})
		}
		assert.Equal(t, []string{"create:" + shape}, namesOf(&cs))
		assert.Subset(t, selectors, []string{"#1", "#2"}, "the faults of merged classes still fire")
	}
}

func TestLettersBesideANumberMayBeAnID(t *testing.T) {
	classes := func(cs *Classes, names ...string) []string {
		for i, name := range names {
			cs.Of(1+i%3, &wire.Request{Op: wire.OpCreate, Path: wire.Path("/d/" + name)})
		}
		return namesOf(cs)
	}
	for _, names := range [][]string{{"n1.ABNS"}, {"n1-aXkQzT"}, {"n1-xkqzt"}, {"n1-mopa", "n2-k3va"}, {"n1-mopa", "n2-tuvi", "n3-akle"}} {
		assert.Equal(t, []string{"create:/d/*"}, classes(new(Classes), names...), names)
	}
	assert.Equal(t, []string{"create:/d/lock-*", "create:/d/read-*"}, classes(new(Classes), "read-1", "lock-2", "read-3"))
	assert.Equal(t, []string{"create:/d/READ-*", "create:/d/WRITE-*"}, classes(new(Classes), "READ-1", "READ-2", "WRITE-3", "WRITE-4"))
	assert.Equal(t, []string{"create:/d/*-ABNS"}, classes(&Classes{WordsBesideIDsStay: true}, "n1.ABNS"))
}

func TestAFaultKeepsItsNumberIfItsClassHadAnID(t *testing.T) {
	var o Observer
	for _, path := range []wire.Path{"/config", "/jobs/kqzwtb"} {
		class, selectors := o.Classes.Of(1, &wire.Request{Op: wire.OpCreate, Path: path})
		o.numbers = append(o.numbers, numbered{&fault.Entry{Clause: fault.Clause{Request: class.Name}}, selectors[0], class})
	}
	for _, id := range []wire.Path{"mmxrpl", "zztops", "whisky", "plughx", "xyzzyq"} {
		o.Classes.Of(1, &wire.Request{Op: wire.OpCreate, Path: "/jobs/" + id})
	}
	o.dropStaleNames()
	assert.Equal(t, "create:/config", o.numbers[0].entry.Clause.Request)
	assert.Equal(t, "#2", o.numbers[1].entry.Clause.Request)
}

func TestTheConstantsOfAProgramStayApart(t *testing.T) {
	var cs Classes
	paths := []wire.Path{"/tasks", "/locks", "/queue", "/workers", "/b/c1", "/b/c2", "/b/c3", "/b/ready", "/l/read-1", "/l/write-2"}
	for _, path := range paths {
		cs.Of(1, &wire.Request{Op: wire.OpCreate, Path: path})
	}
	assert.Len(t, namesOf(&cs), len(paths)-2)
}

func TestMultisDifferByTheirOperations(t *testing.T) {
	var cs Classes
	take, drop := wire.Op{Type: wire.OpCreate, Path: "/taken/1"}, wire.Op{Type: wire.OpDelete, Path: "/open/1"}
	for _, ops := range [][]wire.Op{{take, drop}, {drop}, {drop, take, drop}} {
		c, selectors := cs.Of(1, &wire.Request{Op: wire.OpMulti, Ops: ops})
		assert.Contains(t, selectors, "multi")
		_, err := fault.Parse("on reply [" + c.Name + "] 1 reset it")
		assert.NoError(t, err)
	}
	assert.Equal(t, []string{"multi(create:/taken/*,delete:/open/*)", "multi(delete:/open/*)"}, namesOf(&cs))
}

func TestAClauseCanNameAnyClass(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := wire.Request{Op: wire.OpGetChildren2, Path: wire.Path(rapid.String().Draw(t, "path")), Watch: rapid.Bool().Draw(t, "watch")}
		c := fault.Clause{Kind: fault.Reset, Who: fault.It(), On: fault.OnReply, Of: fault.Client(2), Nth: 1}
		c.Request = nameOf(new(Classes), r)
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
	assert.Equal(t, []string{count + ". Not tried:", "  multi: expiry"}, Lines(sum, true))
}

func TestClassesOfPairsPutTheNodesOfARecipeFirst(t *testing.T) {
	p := Pairs{}
	for _, target := range []string{holder, Withdrawal, "create:/a", "delete:/b/*", "multi(delete:/b/*)", "getData:/a", "getData+watch:/b/*"} {
		p.add(target, 0, cutOff)
	}
	writing, reading := p.Classes()
	assert.Equal(t, []string{"delete:/b/*", "multi(delete:/b/*)", "create:/a"}, writing)
	assert.Equal(t, []string{"getData+watch:/b/*", "getData:/a"}, reading)
}

func TestAClassThatARareRunHasRenamedIsNoGap(t *testing.T) {
	p := Pairs{}
	p.add("create:/gens/*/a", 1, lostReply)
	p.add("multi(delete:/gens/*,delete:/gens/*/a,delete:/gens/*/b)", 1, lostReply)
	for _, class := range []string{"create:/gens/*/*", "multi(delete:/gens/*,delete:/gens/*/*)", "create:/gens/*", "delete:/gens/*/*", "multi(delete:/gens/*)"} {
		p.add(class, 0, lostReply)
	}
	assert.Equal(t, []string{
		"Aimed faults: tried 2 of 5 ways to disturb a request, a holder or a waiter. Not tried:",
		"  create:/gens/*: lost reply", "  delete:/gens/*/*: lost reply", "  multi(delete:/gens/*): lost reply",
	}, Lines(p, true))
}

func TestWritesHaveNumbersOfTheirOwn(t *testing.T) {
	var cs Classes
	_, read := cs.Of(1, &wire.Request{Op: wire.OpGetData, Path: "/a"})
	_, write := cs.Of(1, &wire.Request{Op: wire.OpSetData, Path: "/a"})
	assert.NotContains(t, read, NumberedWrite(1))
	assert.Subset(t, write, []string{Numbered(2), NumberedWrite(1)})
}
