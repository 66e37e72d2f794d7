package recipes

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

func TestWhoWaitsForEver(t *testing.T) {
	judged(t, Live(), "A acquires /lock 1\n A releases /lock\n healed\n 20s\n B acquires /lock 2")
	judged(t, Live(), "A asks for /lock\n healed\n 20s\n B acquires /lock 2", "LIVE: acquire never ends")
	judged(t, Live(), "A begins take /queue\n healed\n 20s\n B does put /queue 2", "LIVE: take never ends")
	judged(t, Live(), "A asks for /lock\n healed\n 5s\n B acquires /lock 2") // its time is not over
	judged(t, Live(), "A asks for /lock\n healed\n 7.8s\n B dies")           // nor when it is just as long
	judged(t, Live(), "A asks for /lock\n A dies\n healed\n 20s\n B acquires /lock 2")
}

// Who waits for its turn waits for others, each of whom takes its time.
func TestWhoWaitsForTheTurnsOfOthers(t *testing.T) {
	const turns = "healed\n A acquires /lock 1\n B asks for /lock\n 5s\n A releases /lock\n C acquires /lock 2\n 5s\n "
	judged(t, Live(), turns+"C releases /lock\n 3s\n A does nothing /lock")
	judged(t, Live(), turns+"C is done\n 3s\n A does nothing /lock")
	judged(t, Live(), turns+"C releases /lock\n 9s\n A does nothing /lock", "LIVE: acquire never ends") // the lock is free
	judged(t, Live(), turns+"5s\n A does nothing /lock", "LIVE: acquire never ends")                    // nobody has a turn so long
	judged(t, Live(), turns+"C releases /lock\n 9s\n C acquires /lock 3", "LIVE: acquire never ends")   // B was passed over
}

// Time heats a wait from when the faults are over, and each turn cools it.
func TestHowHotAWaitGets(t *testing.T) {
	for story, ms := range map[string]int{
		"A asks for /lock\n 9s\n healed\n 2s\n B acquires /lock 2":                    2210,
		"healed\n A asks for /lock\n 1s\n B acquires /lock 2\n 3s\n B releases /lock": 3210,
	} {
		want := outcome.Spread{}
		want.Add(ms)
		require.Equal(t, want, judged(t, Live(), story).Measured[Temperature], story)
	}
	require.Empty(t, judged(t, Live(), "healed\n A acquires /lock 1\n B asks for /lock\n B dies\n 9s\n A releases /lock").Measured)
}

func TestWhatIsLeftBehind(t *testing.T) {
	judged(t, Orphan(), "A acquires /lock 1\n A has /lock/x\n A releases /lock\n /lock/x is gone\n A is done")
	judged(t, Orphan(), "A gives up /lock\n A has /lock/x\n A is done\n 2s\n healed", "NO-ORPHAN: node left behind")
	judged(t, Orphan(), "A gives up /lock\n A has /lock/x\n A is done\n 2s\n healed\n A calls", "NO-ORPHAN: node left behind")
	judged(t, Orphan(), "A asks for /lock\n A has /lock/x\n A dies\n A is done\n 2s\n healed", "NO-ORPHAN: node left behind")
	judged(t, Orphan(), "A gives up /lock\n A has /lock/x\n A is done")                 // it is about to remove it
	judged(t, Orphan(), "A acquires /lock 1\n A has /lock/x\n A is done\n 2s\n healed") // it holds it
	judged(t, Orphan(), "A has /lock/x\n A asks for /lock\n A is done\n 2s\n healed")   // it waits for it
	judged(t, Orphan(), "A gives up /lock\n A has /lock/x\n A expires\n /lock/x is gone\n A is done")
}

// A client may keep nodes between two operations. They are counted, so that nobody takes them for
// judged.
func TestWhoHasMoreToDoLeavesNothingBehind(t *testing.T) {
	const kept = "B has /lock/y\n B does read /lock\n /lock/y is gone\n A does add /counter 1\n A has /counter/ledger/x\n "
	for _, c := range []struct {
		name, story string
		unfinished  int
		found       []string
	}{
		{"its next operation is still to come", "2s\n healed", 1, nil},
		{"it is done", "A is done\n 2s\n healed", 0, []string{"NO-ORPHAN: node left behind"}},
		{"it begins another life", "A is done\n A dies\n 2s\n healed", 1, nil},
		{"and is done with that", "A is done\n A dies\n A is done\n 2s\n healed", 0, []string{"NO-ORPHAN: node left behind"}},
	} {
		got := judged(t, Orphan(), kept+c.story, c.found...)
		require.Equal(t, c.unfinished, got.Threats[unfinished], c.name)
	}
}

func TestWhoBelievesTooLong(t *testing.T) {
	const two = "ME-live: two holders"
	judged(t, Exclusion(), "A acquires /lock 1\n A releases /lock\n B acquires /lock 2")
	judged(t, Exclusion(), "A acquires /lock 1\n A expires\n B acquires /lock 2", two)
	judged(t, Exclusion(), "A acquires /lock 1\n A is told /lock is lost\n A expires\n B acquires /lock 2")
	judged(t, Exclusion(), "A acquires /lock 1\n A dies\n A expires\n B acquires /lock 2")
	judged(t, Exclusion(), "A acquires /lock 1\n B acquires /other 2")
	judged(t, Exclusion(), "A acquires /lock 1\n fault pause client 1\n A expires\n B acquires /lock 2\n fault over pause client 1")
	judged(t, Exclusion(), "fault pause client 1\n fault over pause client 1\n A acquires /lock 1\n A expires\n B acquires /lock 2", two)
	judged(t, Exclusion(), "A acquires /lock 1\n fault cut client 1\n A expires\n B acquires /lock 2", two) // it runs, and knows the time
}

func TestHazardsAreCounted(t *testing.T) {
	got := judged(t, Live(), `
		A acquires /lock 1
		fault clockrate client 1
		A expires
		A asks for /lock
		B gives up /lock
		A dies
		C acquires /other 2
		C dies`)
	want := map[string]int{LostWhileHeld: 1, Paused: 1, GaveUp: 1, Contended: 1, DiedWhileAsked: 1, DiedWhileHeld: 1, Crashed: 2}
	for _, h := range Hazards() {
		n, counted := got.Threats[h]
		require.True(t, counted, h)
		require.Equal(t, want[h], n, h)
	}
}

func TestSessionsThatRunOutAreCounted(t *testing.T) {
	l := tell(t, "A acquires /lock 1")
	l.Fact(history.Fact{Kind: history.SessionExpired, Server: 1, Session: 0xa1})
	require.Equal(t, 1, Live().Check(l).Threats[RanOut])
}

// Who wants to make a node, and finds no directory for it, tells that by the answer.
func TestDirectoriesThatWereGoneAreCounted(t *testing.T) {
	for code, want := range map[wire.Code]int{wire.OK: 0, wire.NoNode: 1} {
		l := tell(t, "A calls\n A acquires /lock 1")
		l.Ops[0].Name, l.Ops[0].Code = "create", code
		for _, c := range []checkers.Checker{Live(), Served()} {
			require.Equal(t, want, c.Check(l).Threats[Swept], c.Name())
		}
	}
}

// Whatever a program logs, it does nothing by that.
func TestNotesAreNoOperations(t *testing.T) {
	for _, name := range []string{counted, whoLeads, nextLeader, carryOut, task, Revoke, Asked, "next", "commit", "abort", "hand over", "see", "show", "look", "fill", "meet", "enter", "leave", "pass", "get", "read", "put", "existsw"} {
		for _, c := range All() {
			require.Equal(t, outcome.Vacuous, c.Check(tell(t, "A notes "+name+"\n A notes "+name)).Verdict, "%s: %s", c.Name(), name)
		}
	}
}

// No checker passes without having looked.
func TestNothingIsNoPass(t *testing.T) {
	for _, c := range All() {
		require.Equal(t, outcome.Vacuous, c.Check(&history.Log{}).Verdict, c.Name())
	}
	for _, r := range Rules() {
		require.NotEmpty(t, r.Quote)
		require.NotEmpty(t, r.Threat)
	}
}

// A write that its library has sent twice may take effect twice, with another in between.
func TestACacheShowsAgainWhatWasSentAgain(t *testing.T) {
	for tries, findings := range map[int64]int{1: 1, 2: 0} {
		l := tell(t, "A stores /x a\n A stores /x b\n B shows /x a\n B shows /x b\n B shows /x a")
		l.Ops[0].Version = tries
		require.Len(t, Caches().Check(l).Findings, findings)
	}
	l := tell(t, "A stores /x a\n A stores /x b\n B shows /x b\n B shows /x a")
	l.Ops[1].Version = 2
	require.Empty(t, Caches().Check(l).Findings, "the zxid of its answer is that of the second time")
}

func TestANodeOfNobodyKnownIsNotJudged(t *testing.T) {
	const own = "A acquires /lock 1\n A has /lock/x\n A is done\n"
	require.Equal(t, judged(t, Orphan(), own).Examined, judged(t, Orphan(), own+"B has /lock/y").Examined)
}
