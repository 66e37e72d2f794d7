package scenarios_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

// found says what the plans under testdata/found once showed. Each was hunted with the
// line that repairs it taken out of the server, shrunk, and kept.
var found = map[string]string{
	// A client resumes its session at the same learner, with a longer timeout. The learner then reports an earlier
	// request with the old timeout, and the leader expires the session by that: see node.reattach.
	"timeout-shortened-by-the-same-server.json": "O17-session-life: early",

	// A read-only server sends the event of a setWatches, and the connection ends before the reply.
	// The server was right; the checker did not expect the event: see checkers.restOfTransactions.
	"read-only-event-without-its-reply.json": "O10-watch-contract: other",

	// All servers are killed between a write and its sync; their next lives read the bytes
	// from the cache of the machine and count on them; then the power fails. Unless
	// txnlog.Recover has them written again the write is lost, although it was acknowledged.
	"log-trusted-before-sync.json": "acked-write-durable: write lost",

	// A client is heard by nobody and moves to another server, which applies the creation of
	// its session only after that: without the question whether the client waits for it
	// (node.sessionCreated) the server takes an answer from an empty queue, and dies.
	"reattach-meets-create-session.json": "worker-crashed: panic: runtime error: slice bounds out of range [#:#] [recovered, repanicked]",

	// A sync fails, and the server ends. Its next life reads from the cache what that sync
	// has dropped, syncs it with success, and logs on behind it in a new file; then the power
	// fails. Unless txnlog.Recover writes the file again, the log then has a hole, and
	// the server does not start any more.
	"log-trusted-after-failed-sync.json": "progress-after-heal: servers-behind",

	// A router forgets the connections of server 2. It notices that its leader is silent and
	// looks for one, on election links that are as dead, and that nobody else has a reason to
	// use: without electionLink.dropLink it looks for a quarter of an hour (ZOOKEEPER-1748).
	"election-link-half-open.json": "progress-after-heal: servers-behind",

	// The same happens to two of three, one after the other: nobody leads.
	"all-election-links-half-open.json": "progress-after-heal: no-leader",

	// The stage that hears of saves stands still, and its server, slow as well, goes on only
	// some time after the fault ends. The commits of that time rest on acknowledgements that
	// nobody has reported: with Process.stallFor's word that the stall is over, and without
	// the doubt of the monitor behind it, a healthy run was called broken.
	"stall-reported-over-too-early.json": "committed-log-durability: not on a quorum",

	// A client comes to a follower twice while the way to the leader is slow, and is let in by the
	// answer that was meant for its first connection: see node.revalidated.
	"let-in-by-an-older-answer.json": "O17-session-owner: late",

	// A server starts again while its calendar stands still, and gives out the id of a session that has
	// ended, and with it the password that the client of that one has: see node.freshSession.
	"id-of-an-ended-session.json": "O17-session-life: revived",

	// The end of a log comes to all servers within a state, and none says what it was. The model
	// of replies went on without it, and called a right answer wrong: see checkers.addMerged.
	"history-within-a-state.json": "O12-multi-atomic",

	// The same, at a learner that had missed an acknowledged write. Its new state was taken to continue
	// its old one, which lacks that write: see node.completeRestore.
	"write-within-a-state-that-was-sent.json": "acked-write-durable: write lost",

	// The last batch of a log rots, and is cut as a torn tail. The server keeps the epoch that it had entered with that
	// batch, and wins an election with it: see txnlog.epochFile.
	"rotten-server-leads.json": "leader-log-completeness",

	// A reconfig makes an observer of the server that a silent client was at. It connects anew, and its leader lets
	// the session outlive that, as it should. The judge knew of no such thing without a fault: see checkers.lastHeard.
	"session-outlives-a-reconfig.json": "O17-session-ends: lives on",

	// A learner reconnects after LEADERINFO, and accepts a DIFF that comes first on the new connection: see node.leaderLost.
	"history-before-leaderinfo.json": "assertion: invariant violated: a server closes a connection that has an illegal message",
}

// What was found once stays fixed; and the plans are still worth running: every fault in
// them fires, and matters.
func TestWhatWasFoundStaysFixed(t *testing.T) {
	files, err := os.ReadDir("testdata/found")
	require.NoError(t, err)
	require.Len(t, files, len(found))
	for _, file := range files {
		p := stored(t, "found/"+file.Name())
		out := mustRun(t, hunted(t, p.Scenario), p, scenarios.Options{})
		require.Contains(t, found, file.Name())
		require.Empty(t, out.Findings(), "%s shows again what it was kept for, or worse; then it was %s", file.Name(), found[file.Name()])
		for _, f := range out.Faults {
			require.Positive(t, f.Mattered, "%s: %s", file.Name(), f.Clause)
		}
		if out.Verdict != outcome.Pass { // a shrunk plan may do too little for a campaign
			require.Regexp(t, "operations succeeded, the scenario requires 10$", out.Reason)
		}
	}
}

// Whenever the last write comes, the run does not end between the leader's commit and that of the others. Seed 289 of
// lock-crashes did.
func TestARunDoesNotEndWithinACommit(t *testing.T) {
	s, longer := scenarios.Servers().WithoutFaults(), 0
	p := s.Draw(1)
	p.Duration, p.Knobs = 1e9, scenarios.Knobs{}
	end := p.Duration + clock.Span(s.Settle)
	for before := clock.Span(0); before < 15e6; before += 3e5 {
		p.Ops = []workloads.Op{{Client: 1, At: end - before, Do: "create", Path: "/late"}}
		out := mustRun(t, s, p, scenarios.Options{})
		require.Empty(t, out.Findings(), before)
		if out.VirtualNS > int64(end) {
			longer++
		}
	}
	require.Positive(t, longer)
}
