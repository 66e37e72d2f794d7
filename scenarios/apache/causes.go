package apache

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/zkdata"
)

// A finding is named after a known bug only if a step of the same run shows that bug at work. A symptom alone names none,
// unless nothing else can cause it.

// bugsOfSteps has the steps that show one bug, whatever else has happened.
var bugsOfSteps = map[step]bug{
	snapshotOverwritten: overwrittenSnapshot, snapshotsPurged: purgeBeforeSync, tailLost: unsyncedRecovery, logUnlinked: deletedLog,
	keepsRecord: incompleteTruncation, keepsSnapshot: dirtySnapshot, staleVote: lateAppend,
	innerLogEmpty: unsyncedRoll, recordRepeated: repeatedWrite, epochUnsaved: unsavedEpoch, unlisted: unlistedJoiner,
	diffSkips: diffAcrossSnapshot, masterSkips: masterDropsProposals,
	forgetsConfig: forgottenConfig, strandedAhead: forgottenConfig, observerAcks: promotedObserver, strandedEarly: earlyActivation, waitsForVoters: stalledReconfig,
}

// bugShownBy returns the bug that a step shows, or "" for another step.
func bugShownBy(f *history.Fact) bug { return bugsOfSteps[step(f.Service.Name)] }

// shortfalls are the steps after which a server's files lack a part of its history.
var shortfalls = []step{snapshotOverwritten, snapshotsPurged, tailLost, logUnlinked, recordRepeated}

// spoilers are the steps after which a server's tree may differ from the history.
var spoilers = slices.Concat(shortfalls, []step{keepsRecord, keepsSnapshot, innerLogEmpty, diffSkips, masterSkips, logOutOfOrder, logHasHole, startsWithHole})

// elections are the steps of which a server takes one when it begins an election.
var elections = []step{votes, epochAhead, historyLost}

// anyServer stands for the id of a server.
const anyServer = 0

// latestStep returns a server's last step with one of the names before a position, or nil.
func latestStep(e *checkers.Evidence, server int, before uint64, names ...step) (latest *history.Fact) {
	for _, f := range steps(e, names...) {
		if (f.Server == server || server == anyServer) && f.Seq < before {
			latest = f
		}
	}
	return latest
}

// causeOf returns the bug that a step shows, and the step as evidence. The step may be nil.
func causeOf(e *checkers.Evidence, f *history.Fact) (bug, []uint64) {
	switch {
	case f == nil:
		return "", nil
	case bugShownBy(f) != "":
		return bugShownBy(f), []uint64{f.Seq}
	case isStep(f, startsWithHole) && lostLogWrite(e, f):
		return unsyncedRoll, []uint64{f.Seq}
	case diskFailed(e, f.Server, f.Seq):
		return unloggedCommit, []uint64{f.Seq}
	case isStep(f, logOutOfOrder):
		return lateAppend, []uint64{f.Seq}
	case logThreadEnded(e, f.Seq):
		return holeInLog, []uint64{f.Seq}
	}
	return unexplainedHole, []uint64{f.Seq}
}

// lostLogWrite reports whether the power loss before a step has dropped a write to the log that should continue the history at
// its zxid. A later log has survived, so the server had left that one without a sync.
func lostLogWrite(e *checkers.Evidence, hole *history.Fact) bool {
	losses := factsOf(e, func(f *history.Fact) bool {
		return f.Kind == history.UnsyncedLost && f.Server == hole.Server && f.Seq < hole.Seq
	})
	return len(losses) > 0 && slices.ContainsFunc(losses[len(losses)-1].Disk.Lost, func(l history.DiskLoss) bool {
		first, isLog, _ := zkdata.ParseName(path.Base(l.Path))
		return isLog && l.Op == history.DiskWrite && (first <= hole.Zxid+1 || first.Counter() == 1)
	})
}

// originOf returns the step that first found the damage which a step reports. The step may be nil. Each election reports a
// hole in the log again, but only the start that found it says why, and only if no election had seen the hole before that start.
func originOf(e *checkers.Evidence, f *history.Fact) *history.Fact {
	if f == nil || !isStep(f, logHasHole) {
		return f
	}
	holes := steps(e, logHasHole)
	first := holes[slices.IndexFunc(holes, func(h *history.Fact) bool { return h.Server == f.Server && h.Zxid == f.Zxid })]
	found := latestStep(e, f.Server, first.Seq, slices.Concat(shortfalls, []step{startsWithHole})...)
	if found == nil {
		return f
	}
	election := latestStep(e, f.Server, first.Seq, elections...)
	if election == nil || followedBy(e, found, election.Seq, elections...) {
		return f
	}
	return found
}

// logThreadEnded reports whether ackWithoutSocket has hit a server before a position. A leader passes a hole on.
func logThreadEnded(e *checkers.Evidence, before uint64) bool {
	return slices.ContainsFunc(serversOf(e), func(server int) bool {
		return slices.ContainsFunc(problems(e.Ops, server), func(x entry) bool { return x.Call < before && knownExceptions[x.site()] == ackWithoutSocket })
	})
}

// followedBy reports whether the server of a step has taken one with one of the names after it, and before a position.
func followedBy(e *checkers.Evidence, f *history.Fact, before uint64, names ...step) bool {
	next := latestStep(e, f.Server, before, names...)
	return next != nil && next.Seq > f.Seq
}

// causeInLog returns the known bug that has spoiled a server's log or snapshot before a position. If those are in order, another
// server's count if that has synchronized a learner since. With fewerCauses, a fault in the order of any log comes first.
func causeInLog(e *checkers.Evidence, before uint64, server int, fewerCauses bool) (bug, []uint64) {
	all := slices.DeleteFunc(steps(e, logOutOfOrder, logHasHole), func(f *history.Fact) bool { return f.Seq > before })
	if !fewerCauses || len(all) == 0 {
		all = slices.DeleteFunc(steps(e, spoilers...), func(f *history.Fact) bool {
			return f.Seq > before || f.Server != server && !followedBy(e, f, before, sendsDiff, sendsTrunc, sendsSnap)
		})
	}
	if len(all) == 0 {
		return "", nil
	}
	return causeOf(e, all[max(0, slices.IndexFunc(all, func(f *history.Fact) bool { return f.Server == server }))])
}

// gapInHistory is the site at which a server finds that a transaction does not follow its last one.
const gapInHistory = "IllegalStateException in ZKDatabase.addCommittedProposal"

// causeOfException returns the known bug behind the last of the entries that a server has logged.
func causeOfException(e *checkers.Evidence, server int, logged []entry) (bug, []uint64) {
	x := logged[len(logged)-1]
	switch x.site() {
	case "NullPointerException in Follower.followLeader", "NullPointerException in Observer.observeLeader":
		recent := logged[max(0, len(logged)-3):]
		if i := slices.IndexFunc(recent, func(b entry) bool { return b.text == "Couldn't find the leader with id = -1" }); i >= 0 {
			return abortedElection, []uint64{recent[i].Call}
		}
	case gapInHistory:
		return causeOf(e, latestStep(e, server, x.Call, diffSkips, masterSkips))
	}
	return x.cause(), nil
}

// causeOfExit returns the known bug that has made an incarnation exit with an exception, given where it started and where it ended.
func causeOfExit(e *checkers.Evidence, server int, x entry, started, ended uint64) (bug, []uint64) {
	ever := func(names ...step) *history.Fact { return latestStep(e, server, ended, names...) }
	atStart := func(names ...step) *history.Fact {
		if f := ever(names...); f != nil && f.Seq > started {
			return f
		}
		return nil
	}
	var shown []*history.Fact // the first that is not nil counts
	switch x.site() {
	case "IOException in FileTxnSnapLog.restore", "IOException in FileSnap.deserialize": // no snapshot
		shown = append(shown, ever(snapshotOverwritten, snapshotsPurged))
	case gapInHistory:
		shown = append(shown, ever(shortfalls...), ever(innerLogEmpty, diffSkips, masterSkips), atStart(startsWithHole))
	case readsEmptyLog:
		if inner := atStart(innerLogEmpty); inner != nil {
			shown = append(shown, atStart(tailLost), inner)
		}
	case "IOException in Util.readTxnBytes", "IOException in FileTxnLog$FileTxnIterator.next":
		shown = append(shown, atStart(recordRepeated))
	case "IOException in QuorumPeer.loadDataBase":
		if strings.Contains(x.thrown.Name, "is less than the current epoch") {
			shown = append(shown, ever(epochUnsaved))
		}
	}
	if strings.HasSuffix(x.thrown.Name, "not in the peer list") {
		shown = append(shown, atStart(unlisted))
	}
	if i := slices.IndexFunc(shown, func(f *history.Fact) bool { return f != nil }); i >= 0 {
		return causeOf(e, shown[i])
	}
	return x.cause(), nil
}
