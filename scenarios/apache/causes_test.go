package apache

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// Each test plays a symptom with the evidence of its bug, and without.

const firstLog = "version-2/log.100000001"

func (s *script) throws(server int, exception, method string) {
	s.prints(server, "WARN QuorumPeer - Unexpected exception", exception, "\tat org.apache.zookeeper.server."+method+"(X.java:1)")
}

// loses records that a power loss of server 1 has dropped a write to a file.
func (s *script) loses(file string) {
	lost := history.DiskLoss{DiskEvent: history.DiskEvent{Op: history.DiskWrite, Path: file}}
	s.log.Fact(history.Fact{Kind: history.UnsyncedLost, Server: 1, Disk: &history.Disk{Lost: []history.DiskLoss{lost}}})
}

func (l link) has(z wire.Zxid) link {
	l.Got(0, encode(typeAckEpoch, z, nil))
	return l
}

func TestAHoleIsNamedByWhatEndedTheLogThread(t *testing.T) {
	for _, c := range []struct {
		stored, throws bool
		name           string
		known          bool
	}{{false, true, "hole in a log", true}, {false, false, "unexplained hole", false}, {true, false, "hole in a log", true}} {
		s, _ := twoWrites()
		s.settings.Rules.FewerKnownCauses = c.stored
		if c.throws {
			s.throws(2, "java.lang.NullPointerException", "SendAckRequestProcessor.flush")
		}
		s.store(2, 1, zxid(1, 2))
		s.restart(2)
		s.audit(2, zxid(1, 2))
		f := s.check(t, "agreement").Findings[0]
		require.Equal(t, "prefix-agreement: divergent-state ("+c.name+")", f.Signature)
		require.Equal(t, c.known, f.Known != nil)
	}
}

func TestAStartThatFailsOnAHoleIsNamedByTheFault(t *testing.T) {
	loses := func(file string) func(*script) { return func(s *script) { s.loses(file) } }
	for want, fault := range map[string]func(*script){
		"ZOOKEEPER-4882": func(s *script) { s.failDisk(1) }, "unsynced roll": loses(firstLog), "unexplained hole": loses(snapshotFile(0)),
	} {
		s, _ := twoWrites()
		fault(s)
		s.snapshots(1, 0)
		s.store(1, 1, zxid(1, 2))
		s.crash(1)
		f := s.failStart(t, "java.lang.IllegalStateException: out of order", "ZKDatabase.addCommittedProposal")
		require.Equal(t, "server-exit: IllegalStateException in ZKDatabase.addCommittedProposal ("+want+")", f.Signature)
	}
}

func TestADurableSnapshotThatIsTornNamesAStartWithoutOne(t *testing.T) {
	for durable, want := range map[bool]string{true: " (overwritten snapshot)", false: ""} {
		s, _ := twoWrites()
		if s.snapshots(1, 0); durable {
			s.servers[0].writeBack()
		}
		s.store(1, 1, zxid(1, 1))
		s.crash(1) // which recovers a log that the next start cannot use
		s.tear(1, 0)
		s.crash(1)
		f := s.failStart(t, "java.io.IOException: No snapshot found", "FileTxnSnapLog.restore")
		require.Equal(t, "server-exit: IOException in FileTxnSnapLog.restore"+want, f.Signature)
	}
}

func TestAnEmptyLogIsNamedByItsPlace(t *testing.T) {
	for file, want := range map[string]string{"log.1": "unsynced roll", "log.100000002": "ZOOKEEPER-2332"} {
		s, _ := twoWrites()
		s.snapshots(1, 0)
		s.store(1, 1, zxid(1, 1))
		s.servers[0].disk.WriteFile("version-2/"+file, nil, 0o644)
		s.crash(1)
		require.Equal(t, want, s.failStart(t, "java.io.EOFException", "FileHeader.deserialize").Known.ID)
	}
}

func TestARepeatedRecordNamesAnUnreadableLog(t *testing.T) {
	const header = 16
	record := len(create(zxid(1, 1))) + 13
	for _, c := range []struct {
		cut, again int // where the first write ends, and where the second begins
		want       string
	}{{record + 20, record, " (repeated write)"}, {record + 5, 0, " (repeated write)"}, {record + 20, 2 * record, ""}} {
		s, _ := twoWrites()
		s.store(1, 1, zxid(1, 1), zxid(1, 2), zxid(1, 3))
		log, _ := s.servers[0].disk.ReadFile(firstLog)
		s.servers[0].disk.WriteFile(firstLog, slices.Concat(log[:header+c.cut], log[header+c.again:]), 0o644)
		s.crash(1)
		f := s.failStart(t, "java.io.IOException: Unreasonable length", "Util.readTxnBytes")
		require.Equal(t, "server-exit: IOException in Util.readTxnBytes"+c.want, f.Signature)
	}
}

func TestALeaderWithAnOldAcceptedEpochNamesItsFailedStart(t *testing.T) {
	for accepted, want := range map[string]string{"1": " (unsaved epoch)", "2": ""} {
		s, _ := twoWrites()
		s.store(1, 2)
		s.servers[0].disk.WriteFile(acceptedEpoch, []byte(accepted), 0o644)
		s.link(1, 2).send(typeDiff, zxid(1, 2)).established(2)
		f := s.failStart(t, "java.io.IOException: The accepted epoch, 1 is less than the current epoch, 2", "QuorumPeer.loadDataBase")
		require.Equal(t, "server-exit: IOException in QuorumPeer.loadDataBase"+want, f.Signature)
	}
}

func TestARepairedEpochIsAlsoAcceptedAndCountsAnUnrenamedSnapshot(t *testing.T) {
	s := newScript()
	d := s.servers[0].disk
	s.store(1, 1)
	s.snapshots(1, zxid(3, 0))
	content, _ := d.ReadFile(snapshotFile(zxid(3, 0)))
	d.RemoveFile(snapshotFile(zxid(3, 0)))
	d.WriteFile(snapshotFile(zxid(3, 0))+".tmp", content, 0o644)
	s.prints(1, "ERROR QuorumPeer - Unable to load database on disk")
	require.Equal(t, []wire.Epoch{3, 3}, []wire.Epoch{readEpoch(d, currentEpoch), readEpoch(d, acceptedEpoch)})
}

func TestAServerThatCannotStartIsOneFinding(t *testing.T) {
	for startsAgain, want := range map[bool]outcome.Verdict{false: outcome.Unknown, true: outcome.Fail} {
		s, _ := twoWrites()
		s.prints(1, "ERROR QuorumPeerMain - Unexpected exception, exiting abnormally")
		if s.failStart(t, "java.io.IOException", "QuorumPeer.load"); startsAgain {
			s.log.Fact(history.Fact{Kind: history.Started, Server: 1})
		}
		s.giveUp(1)
		require.Equal(t, want, s.check(t, "liveness").Verdict)
	}
}

func (s *script) giveUp(server int) {
	s.log.Fact(history.Fact{Kind: history.Healed})
	(&Auditor{observer: s.Observer, server: server}).GiveUp()
}

func TestASnapshotAheadOfATruncatedLogNamesADivergentTree(t *testing.T) {
	for first, want := range map[string]string{"Truncating log to get in sync with the leader 0x100000002": " (ZOOKEEPER-1549)", "Getting a diff": ""} {
		s, _ := twoWrites()
		s.prints(2, "WARN Learner - "+first, "WARN FileTxnSnapLog - Highest txn zxid 0x100000002 is not covering the snapshot digest zxid 0x100000003, which")
		s.audit(2, zxid(1, 1), zxid(1, 2), zxid(1, 3))
		require.Equal(t, []string{"prefix-agreement: divergent-state" + want}, s.signatures(t, "agreement"))
	}
}

func TestADiffThatSkipsASnapshotNamesADivergentTree(t *testing.T) {
	for _, c := range []struct {
		sync int32
		has  wire.Zxid
		want string
	}{{typeSnap, zxid(1, 1), " (ZOOKEEPER-2846)"}, {typeSnap, zxid(1, 2), ""}, {typeDiff, zxid(1, 1), ""}} {
		s, l := twoWrites()
		s.link(3, 1).send(c.sync, zxid(1, 2)).raw([]byte(map[int32]string{typeSnap: snapshotEnd}[c.sync])).established(1)
		l.commit(zxid(1, 3))
		s.link(1, 2).has(c.has).send(typeDiff, zxid(1, 3)).commit(zxid(1, 3)).established(2)
		s.audit(2, zxid(1, 1))
		require.Equal(t, []string{"prefix-agreement: divergent-state" + c.want}, s.signatures(t, "agreement"))
	}
}

func TestAProposalThatAnObserverMasterSkipsNamesADivergentTree(t *testing.T) {
	for inSync, want := range map[bool]string{true: " (ZOOKEEPER-5088)", false: ""} {
		s, _ := twoWrites()
		s.prints(1, "INFO QuorumPeer - FOLLOWING")
		l := s.link(3, 1).has(zxid(1, 1)).send(typeDiff, zxid(1, 1))
		if inSync {
			l.propose(zxid(1, 2))
		}
		l.established(1)
		m := link{s.Tap(1, masterPort)}
		m.Got(0, encode(typeObserverInfo, 0, []byte{0, 0, 0, 0, 0, 0, 0, 2}))
		m.has(zxid(1, 1)).send(typeDiff, zxid(1, 1)).established(1).send(typeInform, zxid(1, 3))
		s.prints(2, "ERROR Thread - Severe unrecoverable error, from thread : CommitProcessor", "java.lang.IllegalStateException", "\tat org.apache.zookeeper.ZKDatabase.addCommittedProposal(X.java:1)")
		require.Equal(t, []string{"server-exception: " + gapInHistory + want}, s.signatures(t, LogChecker))
		s.audit(2, zxid(1, 1))
		require.Equal(t, []string{"prefix-agreement: divergent-state" + want}, s.signatures(t, "agreement"))
	}
}

func TestADeletedNextConfigurationNamesItsLoss(t *testing.T) {
	for saved, want := range map[bool]string{true: " (forgotten configuration)", false: ""} {
		s, l := withSpare()
		next := s.config(zxid(1, 1), 1, 3, 4)
		if l.proposeConfig(zxid(1, 1), next).send(typeCommitConfig, zxid(1, 1)); saved {
			s.servers[0].disk.WriteFile(nextConfig, next, 0o644)
		}
		s.crash(1)
		s.servers[0].disk.RemoveFile(nextConfig)
		s.crash(1)
		s.leads(1, 2, 2, zxid(1, 1), s.config(zxid(1, 0), 1, 2, 3))
		require.Equal(t, []string{"acked-write-durable: reconfiguration lost" + want}, s.signatures(t, "durability"))
		s.servers[2].disk.WriteFile("zoo.cfg", []byte("dynamicConfigFile=/simdisk/zoo.cfg.dynamic.100000001\n"), 0o644)
		s.giveUp(3)
		require.Equal(t, []string{"progress-after-heal: no server serves" + want}, s.signatures(t, "liveness"))
	}
}

func TestAnObserverThatCountsForAQuorumNamesALoss(t *testing.T) {
	for role, want := range map[string]string{"OBSERVING": " (promoted observer)", "FOLLOWING": ""} {
		s, l := withSpare()
		next := s.config(zxid(1, 3), 2, 3, 4)
		l.commit(zxid(1, 1)).commit(zxid(1, 2)).proposeConfig(zxid(1, 3), next)
		s.store(4, 1, zxid(1, 1))
		s.prints(4, "INFO QuorumPeer - "+role)
		s.leads(3, 4, 2, zxid(1, 3), next)
		s.leads(4, 2, 3, zxid(1, 1), next)
		require.Equal(t, []string{"acked-write-durable: committed transaction lost" + want}, s.signatures(t, "durability"))
	}
}

func TestAPendingReconfigurationNamesAnOutage(t *testing.T) {
	for _, c := range []struct {
		role      string
		activates bool
		want      string
	}{{"OBSERVING", false, " (stalled reconfiguration)"}, {"OBSERVING", true, " (uncommitted configuration)"}, {"FOLLOWING", false, ""}} {
		s, l := withSpare()
		next := s.config(zxid(1, 1), 2, 3, 4)
		s.prints(4, "INFO QuorumPeer - "+c.role, "INFO Learner - Learner received UPTODATE message")
		if l.proposeConfig(zxid(1, 1), next); c.activates {
			s.leads(3, 2, 1, zxid(1, 1), next)
		}
		s.giveUp(1)
		require.Equal(t, []string{"progress-after-heal: no server serves" + c.want}, s.signatures(t, "liveness"))
	}
}

func TestOnlyAnElectionWithoutALeaderNamesANullPointer(t *testing.T) {
	for id, want := range map[string]string{"-1": " (aborted election)", "3": ""} {
		s := newScript()
		s.prints(1, "WARN Learner - Couldn't find the leader with id = "+id)
		s.throws(1, "java.lang.NullPointerException", "Follower.followLeader")
		require.Equal(t, []string{"server-exception: NullPointerException in Follower.followLeader" + want}, s.signatures(t, LogChecker))
	}
}

func TestInARollingUpgradeAnExceptionIsOfTheReleaseThatThrowsIt(t *testing.T) {
	for _, upgraded := range []bool{false, true} {
		s := scriptOf(Settings{Hosts: []string{"a", "b", "c"}, FirstRelease: "3.8.0", Release: "3.9.5"})
		s.Line(1, "INFO QuorumPeer - LOOKING")
		if s.crash(2); upgraded {
			s.crash(1)
			s.Runs(1, history.NewVersion)
		}
		s.throws(1, "java.lang.NullPointerException", "SendAckRequestProcessor.flush")
		require.Equal(t, upgraded, s.check(t, LogChecker).Findings[0].Known.Fixed)
	}
}

func TestASkippedReplyIsNamedByWhatSpoiledThatServer(t *testing.T) {
	frame := func(xid int32) []byte {
		var e wire.Encoder
		e.Bytes(append([]byte{0, 0, 0, byte(xid)}, make([]byte, 12)...))
		return e.Buf
	}
	for _, c := range []struct {
		spoiled int
		answers int32
		want    string
	}{{2, 2, " (ZOOKEEPER-1549)"}, {1, 2, ""}, {2, 1, ""}} {
		s := newScript()
		s.step(c.spoiled, keepsSnapshot, 0, "")
		tap := s.Tap(2, ClientPort)
		tap.Got(0, slices.Concat(frame(0), frame(1), frame(2)))
		tap.Sent(0, slices.Concat(frame(0), frame(c.answers)))
		f := outcome.Finding{Signature: "assertion"}
		NameSkippedReply(s.log, &f)
		require.Equal(t, "assertion"+c.want, f.Signature)
		require.Equal(t, c.want != "", f.Known != nil)
	}
}

func TestASkippedReplyIsNamedByTheErrorOfThatVeryRequest(t *testing.T) {
	frame := func(encode func(*wire.Encoder)) []byte {
		var body, e wire.Encoder
		encode(&body)
		e.Bytes(body.Buf)
		return e.Buf
	}
	header := func(xid int32) []byte { return frame(func(e *wire.Encoder) { e.Int32(xid); e.Int64(0); e.Int32(0) }) }
	for name, c := range map[string]struct {
		session wire.SessionID
		xid     int32
		code    wire.Code
		inMulti bool
		named   bool
	}{
		"the session has moved": {7, 1, wire.SessionMoved, false, true},
		"a multi says so":       {7, 1, wire.SessionMoved, true, true},
		"another session has":   {8, 1, wire.SessionMoved, false, false},
		"another request":       {7, 3, wire.SessionMoved, false, false},
		"another error":         {7, 1, wire.NoNode, true, false},
	} {
		var txn wire.Encoder
		txn.Int64(int64(c.session))
		txn.Int32(c.xid)
		txn.Int64(int64(zxid(1, 1)))
		if txn.Int64(0); c.inMulti {
			txn.Int32(int32(wire.OpMulti))
			txn.Int32(1)
		}
		if txn.Int32(int32(wire.OpError)); c.inMulti {
			txn.Int32(4) // the length of the part
		}
		txn.Int32(int32(c.code))
		s := newScript()
		s.link(1, 2).established(1).raw(encode(typeProposal, zxid(1, 1), txn.Buf)).send(typeCommit, zxid(1, 1))
		tap := s.Tap(2, ClientPort)
		tap.Got(0, slices.Concat(header(0), header(1), header(2)))
		tap.Sent(0, slices.Concat(frame((&wire.ConnectResponse{Session: 7}).Encode), header(2)))
		f := outcome.Finding{Signature: "assertion"}
		NameSkippedReply(s.log, &f)
		assert.Equal(t, c.named, f.Signature == "assertion (reply after close)" && f.Known != nil, name)
		assert.Equal(t, c.named, IsTransient(f.Signature), name)
	}
}

func TestASkippedReplyIsNamedByWhatMadeTheHole(t *testing.T) {
	powerLoss := func(file string) func(*script) {
		return func(s *script) { s.loses(file); s.crash(1) }
	}
	election := func(s *script) { s.prints(1, "INFO QuorumPeer - LOOKING") }
	hole := func(s *script) { s.store(1, 1, zxid(1, 2)) }
	whole := func(s *script) { s.store(1, 1, zxid(1, 1)) }
	roll := powerLoss(firstLog)
	for name, c := range map[string]struct {
		events []func(*script)
		want   string
	}{
		"a write to the log is lost":       {[]func(*script){hole, roll, election}, "unsynced roll"},
		"later starts find the hole again": {[]func(*script){hole, roll, election, election, powerLoss(snapshotFile(0)), election}, "unsynced roll"},
		"a recovered log is lost":          {[]func(*script){whole, roll, election, hole, roll, election}, "unsynced recovery"},
		"no write to the log is lost":      {[]func(*script){hole, powerLoss(snapshotFile(0)), election}, "unexplained hole"},
		"the hole precedes the power loss": {[]func(*script){hole, election, roll, election}, "unexplained hole"},
		"another hole follows":             {[]func(*script){hole, roll, election, func(s *script) { s.store(1, 1, zxid(1, 3)) }, election}, "unexplained hole"},
	} {
		s, l := twoWrites()
		l.commit(zxid(1, 3))
		s.snapshots(1, 0)
		for _, event := range c.events {
			event(s)
		}
		s.step(1, skipsReply, 0, "")
		f := outcome.Finding{Signature: "assertion"}
		NameSkippedReply(s.log, &f)
		assert.Equal(t, "assertion ("+c.want+")", f.Signature, name)
	}
}

func TestAnotherServersDamageNamesADivergentTreeOnlyIfThatServerHasLed(t *testing.T) {
	for leads, want := range map[bool]string{true: " (unsynced recovery)", false: ""} {
		s, _ := twoWrites()
		if s.step(1, tailLost, zxid(1, 1), ""); leads {
			s.link(1, 2).send(typeDiff, zxid(1, 2)).established(2)
		}
		s.audit(2, zxid(1, 1))
		require.Equal(t, []string{"prefix-agreement: divergent-state" + want}, s.signatures(t, "agreement"))
	}
}

func TestAnotherServersDamageNamesALossOnlyIfThatServerHasVoted(t *testing.T) {
	for voted, want := range map[bool]string{true: " (purge before sync)", false: ""} {
		s, _ := twoWrites()
		if s.step(1, snapshotsPurged, 0, ""); voted {
			s.prints(1, "INFO QuorumPeer - LOOKING")
		}
		s.link(2, 3).send(typeTrunc, zxid(1, 1)).established(2)
		require.Equal(t, []string{"acked-write-durable: committed transaction lost" + want}, s.signatures(t, "durability"))
	}
}

func TestNoDamageNamesAWriteInReadOnlyMode(t *testing.T) {
	s, _ := twoWrites()
	s.step(1, tailLost, zxid(1, 1), "")
	s.compareReadOnly(1, &walk{}, wire.OK)
	require.Equal(t, []string{"prefix-agreement: read-only state"}, s.signatures(t, "agreement"))
}

func TestOnlyAProposedMemberIsAnUnlistedJoiner(t *testing.T) {
	for proposed, want := range map[bool]string{true: " (unlisted joiner)", false: ""} {
		s := newScript()
		if proposed {
			s.step(1, unlisted, zxid(1, 1), "")
		}
		f := s.failStart(t, "java.lang.RuntimeException: My id 1 not in the peer list", "QuorumPeer.start")
		require.Equal(t, "server-exit: RuntimeException in QuorumPeer.start"+want, f.Signature)
	}
}

func TestAStoredPlanKeepsItsSignatureWhereALaterRuleFitsToo(t *testing.T) {
	s, _ := twoWrites()
	s.settings.Rules = engine.For(5)
	s.step(2, keepsSnapshot, 0, "")
	s.step(1, logHasHole, zxid(1, 2), "")
	s.audit(2, zxid(1, 1))
	require.Equal(t, []string{"prefix-agreement: divergent-state (hole in a log)"}, s.signatures(t, "agreement"))

	s.prints(1, "WARN Learner - Couldn't find the leader with id = -1")
	s.throws(1, "java.lang.NullPointerException", "Follower.followLeader")
	require.Equal(t, []string{"server-exception: NullPointerException in Follower.followLeader"}, s.signatures(t, LogChecker))
}
