package apache

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// bug is the number of a report in Apache's tracker, or a few words if there is no report.
type bug string

// The bugs that the checkers recognize. docs/apache.md describes them.
const (
	dirtySnapshot        bug = "ZOOKEEPER-1549"
	emptyLog             bug = "ZOOKEEPER-2332"
	epochBehindZxid      bug = "ZOOKEEPER-2354"
	diffAcrossSnapshot   bug = "ZOOKEEPER-2846"
	commitWithout        bug = "ZOOKEEPER-4394"
	ackWithoutSocket     bug = "ZOOKEEPER-4409"
	epochBeforeLog       bug = "ZOOKEEPER-4643"
	ackBeforeSync        bug = "ZOOKEEPER-4646"
	acksOutOfOrder       bug = "ZOOKEEPER-4685"
	lateAppend           bug = "ZOOKEEPER-4712"
	unloggedCommit       bug = "ZOOKEEPER-4882"
	masterDropsProposals bug = "ZOOKEEPER-5088"

	emptyEpochFile       bug = "empty epoch file"
	overwrittenSnapshot  bug = "overwritten snapshot"
	incompleteTruncation bug = "incomplete truncation"
	unsyncedRecovery     bug = "unsynced recovery"
	deletedLog           bug = "deleted log"
	unlistedJoiner       bug = "unlisted joiner"
	earlyActivation      bug = "uncommitted configuration"
	purgeBeforeSync      bug = "purge before sync"
	unsyncedRoll         bug = "unsynced roll"
	repeatedWrite        bug = "repeated write"
	unsavedEpoch         bug = "unsaved epoch"
	forgottenConfig      bug = "forgotten configuration"
	promotedObserver     bug = "promoted observer"
	stalledReconfig      bug = "stalled reconfiguration"
	abortedElection      bug = "aborted election"
	replyAfterClose      bug = "reply after close"

	// holeInLog is the mechanism of unloggedCommit without a disk error: ackWithoutSocket has ended the log thread.
	holeInLog bug = "hole in a log"
	// unexplainedHole is no known bug. Stored plans name it holeInLog.
	unexplainedHole bug = "unexplained hole"
)

// laterCauses are the bugs that signatures do not name under the rule FewerKnownCauses.
var laterCauses = []bug{dirtySnapshot, epochBehindZxid, emptyEpochFile, abortedElection}

// name returns the shape of a finding that the bug causes. The bug may be empty.
func (b bug) name(shape string) string {
	if b == "" {
		return shape
	}
	return shape + " (" + string(b) + ")"
}

func (b bug) isNamedBy(signature string) bool { return strings.HasSuffix(signature, b.name("")) }

// readsEmptyLog is the site at which a start fails on an empty log, whichever bug has left that.
const readsEmptyLog = "EOFException in FileHeader.deserialize"

// knownExceptions has the bugs that an exception and its place identify.
var knownExceptions = map[string]bug{
	"NullPointerException in Learner.syncWithLeader":                 commitWithout,
	"NullPointerException in SendAckRequestProcessor.flush":          ackWithoutSocket,
	"NullPointerException in SendAckRequestProcessor.processRequest": ackWithoutSocket,
	readsEmptyLog: emptyLog,
}

// bugInMessage returns the bug that the message of an exception identifies, where other causes throw at the same place.
func bugInMessage(line string) bug {
	switch {
	case strings.Contains(line, "is older than the last zxid"):
		return epochBehindZxid
	case strings.Contains(line, "Found null in") && strings.HasSuffix(line, "currentEpoch.tmp"):
		return emptyEpochFile
	}
	return ""
}

// IsTransient reports whether a signature names a known bug that loses no data, and that the ensemble gets over, if need be
// with the repair that an operator would make.
func IsTransient(signature string) bool {
	transient := []bug{
		epochBehindZxid, emptyEpochFile, unsavedEpoch, unlistedJoiner, commitWithout, ackWithoutSocket, acksOutOfOrder, abortedElection, replyAfterClose,
	}
	return strings.Contains(signature, readsEmptyLog) || slices.ContainsFunc(transient, func(b bug) bool { return b.isNamedBy(signature) })
}

// withKnownBugs sets Known in the findings of a checker, by the release that the history names.
type withKnownBugs struct {
	checkers.Checker
	fewerCauses bool
}

func (c withKnownBugs) Check(log *history.Log) outcome.Check {
	check := c.Checker.Check(log)
	for i := range check.Findings {
		f := &check.Findings[i]
		if shape, named := strings.CutSuffix(f.Signature, unexplainedHole.name("")); named && c.fewerCauses {
			f.Signature = holeInLog.name(shape)
		}
		if markKnown(log, f); f.Known != nil && c.fewerCauses && slices.Contains(laterCauses, bug(f.Known.ID)) {
			f.Signature = strings.TrimSuffix(f.Signature, bug(f.Known.ID).name(""))
		}
	}
	return check
}

// markKnown sets Known if the signature names a known bug.
func markKnown(log *history.Log, f *outcome.Finding) {
	r, known := ReportFor(*f)
	if !known {
		return
	}
	release := releaseBehind(log, f)
	f.Known = &outcome.KnownBug{ID: r.ID, Fixed: r.isFixedIn(release)}
	if f.Known.Fixed {
		f.Message += fmt.Sprintf("; %s has the fix of %s, so this is a regression or another bug", release, r.ID)
	} else {
		f.Message += fmt.Sprintf(" (known bug: %s)", r.ID)
	}
}

// releaseBehind returns the release that a finding is about, or "" if it is not known. In a rolling upgrade that is the new one
// for what an upgraded server has thrown, and else the old one, which may have left its damage behind.
func releaseBehind(log *history.Log, f *outcome.Finding) string {
	e := &checkers.Evidence{Log: log}
	thrown := slices.IndexFunc(log.Ops, func(op history.Op) bool { return op.Kind == history.Note && slices.Contains(f.Evidence, op.Call) })
	for _, upgrade := range steps(e, upgrades) {
		if f.Checker == LogChecker && thrown >= 0 && log.Ops[thrown].Client == history.ServerAsClient(upgrade.Server) && upgrade.Seq < log.Ops[thrown].Call {
			return upgrade.Note
		}
	}
	if all := steps(e, votes); len(all) > 0 {
		return all[0].Note
	}
	return ""
}

// NameSkippedReply names the finding of a client that a server's replies were out of order, if that server has skipped one
// to a session that had moved, or after a known bug had spoiled its tree. A committed create of a node that it has, or a write to
// one that it lacks, leaves it without a Stat. It then fails to encode the result, and NIOServerCnxn.sendResponse drops the reply.
func NameSkippedReply(log *history.Log, f *outcome.Finding) {
	e := &checkers.Evidence{Log: log}
	skip := latestStep(e, anyServer, checkers.Endless, skipsReply, skipsMoved)
	if skip == nil {
		return
	}
	cause, evidence := replyAfterClose, []uint64(nil)
	if isStep(skip, skipsReply) {
		cause, evidence = causeOf(e, originOf(e, latestStep(e, skip.Server, skip.Seq, spoilers...)))
	}
	if cause != "" {
		f.Signature, f.Evidence = cause.name(f.Signature), slices.Concat(evidence, []uint64{skip.Seq}, f.Evidence)
		markKnown(log, f)
	}
}
