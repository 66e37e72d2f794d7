package apache

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestWhichReleasesHaveAFix(t *testing.T) {
	r := Report{FixedIn: []string{"3.8.5", "3.9.2"}}
	for release, fixed := range map[string]bool{
		"": false, "3.7.9": false, "3.8.4": false, "3.8.5": true, "3.8.10": true, "3.9.1": false, "3.9.2": true, "3.10.0-SNAPSHOT": true, "4.0.0": true,
	} {
		require.Equal(t, fixed, r.isFixedIn(release), release)
		require.False(t, Report{}.isFixedIn(release))
	}
	require.False(t, Report{FixedIn: []string{"3.9.3"}}.isFixedIn("3.8.6"))
}

// failStart plays a server that does not start because of an exception in a method, and returns the finding.
func (s *script) failStart(t *testing.T, exception, method string) outcome.Finding {
	s.Line(2, "INFO QuorumPeer - LOOKING")
	s.prints(1, "ERROR QuorumPeer - Unable to load database on disk", exception, "\tat org.apache.zookeeper.server."+method+"(X.java:1)")
	s.log.Fact(history.Fact{Kind: history.ProcessFailed, Client: -1, Guest: &history.Guest{Failure: &history.ProcessFailure{Exit: "exit code 1"}}})
	found := s.check(t, LogChecker).Findings
	require.Len(t, found, 1)
	return found[0]
}

func TestAKnownBugInAReleaseWithItsFixSaysSo(t *testing.T) {
	s := newScript()
	s.settings.Release = "3.8.0"
	f := s.failStart(t, "java.io.EOFException", "FileHeader.deserialize")
	require.Equal(t, &outcome.KnownBug{ID: "ZOOKEEPER-2332"}, f.Known)
	require.Contains(t, f.Message, "(known bug: ZOOKEEPER-2332)")

	s = newScript()
	s.settings.Release = "3.9.5"
	f = s.failStart(t, "java.io.EOFException", "FileHeader.deserialize")
	require.Equal(t, &outcome.KnownBug{ID: "ZOOKEEPER-2332", Fixed: true}, f.Known)
	require.Contains(t, f.Message, "3.9.5 has the fix of ZOOKEEPER-2332")
}

func TestFailedStartsAreToldApartByTheirMessages(t *testing.T) {
	for message, want := range map[string]string{
		"The current epoch, 1, is older than the last zxid, 8589934593": " (ZOOKEEPER-2354)",
		"Found null in /simdisk/version-2/currentEpoch.tmp":             " (empty epoch file)",
		"Found null in /simdisk/version-2/currentEpoch":                 "",
		"The accepted epoch, 1 is less than the current epoch, 2":       "",
	} {
		f := newScript().failStart(t, "java.io.IOException: "+message, "QuorumPeer.load")
		require.Equal(t, "server-exit: IOException in QuorumPeer.load"+want, f.Signature)
		require.Equal(t, want != "", f.Known != nil)
	}
}

func TestAnEpochIsRepairedUnlessThePlanIsAStoredOne(t *testing.T) {
	for _, stored := range []bool{false, true} {
		s := newScript()
		s.settings.Rules.NoEpochRepair, s.settings.Rules.FewerKnownCauses = stored, stored
		s.store(1, 1, zxid(1, 1), zxid(2, 1))
		f := s.failStart(t, "java.io.IOException: The current epoch, 1, is older than the last zxid, 8589934593", "QuorumPeer.load")
		require.Equal(t, "ZOOKEEPER-2354", f.Known.ID)
		require.Equal(t, stored, f.Signature == "server-exit: IOException in QuorumPeer.load")
		require.Equal(t, stored, readDisk(s.servers[0].disk).epoch == 1)
	}
}

func TestASnapshotThatOutlivesATruncationNamesADivergentTree(t *testing.T) {
	for snapshot, want := range map[string]string{"snapshot.100000003": " (ZOOKEEPER-1549)", "snapshot.100000002": ""} {
		s, _ := twoWrites()
		s.store(2, 1, zxid(1, 1), zxid(1, 2), zxid(1, 3))
		s.servers[1].disk.WriteFile("version-2/"+snapshot, nil, 0o644)
		s.prints(2, "WARN Learner - Truncating log to get in sync with the leader 0x100000002")
		s.audit(2, zxid(1, 1), zxid(1, 2), zxid(1, 3))
		require.Equal(t, []string{"prefix-agreement: divergent-state" + want}, s.signatures(t, "agreement"))
	}
}
