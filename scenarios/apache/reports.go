package apache

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// Report is what Apache's tracker and repository say about a known bug.
type Report struct {
	ID, Summary, Cause string
	// FixedIn has the first release with the fix in each line that got it, oldest first. All later lines have it too.
	FixedIn []string
}

// URL returns the address of the report, or "" if the bug has not been reported.
func (r Report) URL() string {
	if !strings.HasPrefix(r.ID, "ZOOKEEPER-") {
		return ""
	}
	return "https://issues.apache.org/jira/browse/" + r.ID
}

var reports = []Report{
	{string(emptyLog), "an empty log keeps a server from starting",
		"FileTxnLog.append creates a log file and then writes its header. After a crash between the two, every start fails to read that header.", []string{"3.9.3"}},
	{string(commitWithout), "a follower fails on a COMMIT while it synchronizes",
		"At NEWLEADER, Learner.syncWithLeader empties packetsNotCommitted. A COMMIT that arrives before UPTODATE then finds no proposal there.", []string{"3.9.3"}},
	{string(ackWithoutSocket), "an exception ends the thread that writes a follower's log",
		"The follower has closed its connection to the leader, and SendAckRequestProcessor still uses learner.sock, which is null. Queued transactions are not logged.", []string{"3.9.3"}},
	{string(epochBeforeLog), "a follower saves the new epoch before it logs the leader's history",
		"At NEWLEADER, Learner.syncWithLeader calls setCurrentEpoch, and only then queues the transactions of the DIFF for its SyncThread. A crash between the two leaves " +
			"a new epoch with an old log. FastLeaderElection compares epochs before zxids, so that server can win, and it then truncates the logs of servers that have the committed transactions.", []string{"3.8.5", "3.9.2"}},
	{string(ackBeforeSync), "a follower acknowledges NEWLEADER before it has logged the leader's history",
		"Learner.syncWithLeader queues the transactions of the DIFF for its SyncThread, and acknowledges NEWLEADER without waiting. The leader then commits a history that no quorum has on disk.", []string{"3.8.5", "3.9.2"}},
	{string(acksOutOfOrder), "a follower acknowledges a proposal before NEWLEADER",
		"The SyncThread acknowledges a transaction of the DIFF before Learner.syncWithLeader has acknowledged NEWLEADER. The leader takes the first ACK for that of NEWLEADER, and does not count it.", []string{"3.8.5", "3.9.2"}},
	{string(lateAppend), "the log thread of a former follower appends late",
		"A follower that shuts down does not wait for its SyncRequestProcessor, which can append transactions after the server has voted or synchronized again.", []string{"3.9.3"}},
	{string(unloggedCommit), "a disk error leaves a hole in a follower's log",
		"A follower applies committed transactions that it has not logged yet. If a disk error ends its SyncThread, it rejoins with the zxid of its memory, and never logs them. After a restart they are missing.", nil},
	{string(dirtySnapshot), "a snapshot keeps a transaction that was never committed",
		"ZooKeeperServer.loadData takes a snapshot of a new leader's whole log before it has a quorum. TRUNC later removes the uncommitted end from the log, and then loads that snapshot.", nil},
	{string(epochBehindZxid), "a server that crashes while it synchronizes never starts again",
		"Learner.syncWithLeader saves the leader's history, and then currentEpoch. After a crash between the two, QuorumPeer.loadDataBase refuses a zxid of a later epoch than currentEpoch.", nil},
	{string(emptyEpochFile), "a server that crashes while it saves its epoch never starts again",
		"If the last zxid is of a later epoch than currentEpoch, QuorumPeer.loadDataBase reads currentEpoch.tmp. A crash before that file is written leaves it empty.", nil},
	{string(overwrittenSnapshot), "a new leader that crashes destroys its only copy of the history",
		"ZooKeeperServer.loadData writes a snapshot in place, over the one of the same zxid. After a SNAP, no log has that history. A crash leaves the server with its epoch and an old tree, and it can win the next election.", nil},
	{string(deletedLog), "a leader deletes the log that it is writing",
		"FileTxnIterator deletes an empty last log, as the remains of a crash. A leader also uses it to synchronize a follower, and can meet the file that its SyncThread has just created.", nil},
	{string(incompleteTruncation), "a truncation leaves a transaction that was never committed",
		"FileTxnLog.truncate cuts after the first transaction at or after the given zxid. If only a snapshot has that zxid, as after a SNAP, the first of those that should go remains.", nil},
	{string(unsyncedRecovery), "a restarted server counts on files that were never synced",
		"After a kill, a server reads the end of its log from the page cache, and goes on in a new log file. The old one is never synced, so a power loss leaves a hole before acknowledged transactions.", nil},
	{string(earlyActivation), "a learner activates a configuration that is only proposed, and the ensemble splits",
		"A leader sends its last seen configuration with NEWLEADER, also while that waits for its quorum. The learner activates it at UPTODATE, and passes it on in elections. The old and the new members can then each elect a leader.", nil},
	{string(unlistedJoiner), "a server that crashes while it is added never starts again",
		"A joiner replaces its configuration by the leader's, which lacks it. If it crashes before it has saved the one that adds it, QuorumPeer.start refuses its id, although it is a member.", nil},
	{string(purgeBeforeSync), "a purge removes the last durable snapshot",
		"PurgeTxnLog keeps the newest snapshots, which are not synced, and removes the older files. A power loss can then leave no snapshot, or one without the logs that follow it.", nil},
	{string(diffAcrossSnapshot), "a DIFF leaves out what the leader has only in a snapshot",
		"After a SNAP or a TRUNC, a server's log lacks a part of its history. As a leader it sends a DIFF from that log, and a gap before the first proposal or at a change of epoch is not noticed.", nil},
	{string(masterDropsProposals), "an observer master does not forward the proposals of its own synchronization",
		"Follower.followLeader creates the ObserverMaster after syncWithLeader, so it lacks the proposals that were outstanding then. Its observers never get them.", nil},
	{string(unsyncedRoll), "a power loss leaves a hole before the last log",
		"FileTxnLog.rollLog leaves a log without a sync, so a power loss can keep the next file and leave this one short or empty. The fix of ZOOKEEPER-2332 removes an empty log only if it is the last.", nil},
	{string(repeatedWrite), "a write that fails halfway makes the rest of a log unreadable",
		"FileTxnLog keeps its BufferedOutputStream after an error. The next flush writes the whole buffer again, after the part that the failed write has left. The server goes on acknowledging, and its next start fails or drops all later transactions.", nil},
	{string(unsavedEpoch), "a leader that cannot save acceptedEpoch leads anyway, and never starts again",
		"Leader.getEpochToPropose clears waitingForNewEpoch before it saves the epoch. If that fails in a LearnerHandler, the leader goes on and saves currentEpoch, which QuorumPeer.loadDataBase then finds above acceptedEpoch.", nil},
	{string(forgottenConfig), "two restarts make a server forget a proposed configuration",
		"Each start reads zoo.cfg.dynamic.next, and QuorumPeer.setQuorumVerifier deletes it. After a second start the server can lead with the old members, and commit the reconfiguration without activating it.", nil},
	{string(promotedObserver), "an observer that becomes a voter acknowledges a history that it never logs",
		"Learner.syncWithLeader logs a DIFF before it saves the epoch only in a follower. An observer that a pending reconfiguration promotes counts for the quorum, and drops the DIFF when its role changes. It can win the next election.", nil},
	{string(stalledReconfig), "a reconfiguration that promotes an observer stops all writes for ever",
		"The leader counts the observer as a synchronized voter of the proposed configuration, and so stays. But an observer acknowledges no proposal and casts no vote, so a voter that the proposal needs cannot rejoin.", nil},
	{string(abortedElection), "an election that a newer configuration ends returns no leader",
		"FastLeaderElection.shutdown sets proposedLeader to -1 while lookForLeader waits for last votes. The learner then fails on a null pointer, and elects again. Nothing is lost.", nil},
	{string(replyAfterClose), "a server skips the reply to a session that has moved, and answers the next request",
		"FinalRequestProcessor queues the end of the connection in place of the error SESSIONMOVED. NIOServerCnxn.handleWrite sends all queued replies before it looks for that mark, those behind it too. Nothing is lost.", nil},
}

// ReportFor returns the report of the known bug that a finding shows. Older findings name it only in their signature.
func ReportFor(f outcome.Finding) (Report, bool) {
	for _, r := range reports {
		b := bug(r.ID)
		if f.Known != nil && f.Known.ID == r.ID || b.isNamedBy(f.Signature) || b == ackWithoutSocket && holeInLog.isNamedBy(f.Signature) {
			return r, true
		}
	}
	return Report{}, false
}

// isFixedIn reports whether a release, such as "3.9.5" or "3.10.0-SNAPSHOT", has the fix. An unknown release has none.
func (r Report) isFixedIn(release string) bool {
	tested := parseRelease(release)
	for i, first := range r.FixedIn {
		fixed := parseRelease(first)
		if (slices.Equal(tested[:2], fixed[:2]) || i == len(r.FixedIn)-1) && slices.Compare(tested, fixed) >= 0 {
			return true
		}
	}
	return false
}

func parseRelease(s string) []int {
	v := make([]int, 3)
	fmt.Sscanf(s, "%d.%d.%d", &v[0], &v[1], &v[2]) // what is missing stays 0
	return v
}
