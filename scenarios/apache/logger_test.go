package apache

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

const noProviders = "SLF4J(W): No SLF4J providers were found."

func TestOnlyServersThatLogAreExamined(t *testing.T) {
	s := newScript()
	s.prints(1, noProviders)
	require.True(t, s.LacksLogger())
	require.Zero(t, s.check(t, LogChecker).Examined)

	s.prints(2, "INFO QuorumPeer - LOOKING")
	require.False(t, s.LacksLogger())
	require.Equal(t, 1, s.check(t, LogChecker).Examined)
}

func TestTheLoggerOfTheOldReleaseDoesNotCountForTheNew(t *testing.T) {
	s := scriptOf(Settings{Hosts: []string{"a", "b", "c"}, FirstRelease: "3.8.0", Release: "3.10.0"})
	s.prints(1, "INFO QuorumPeer - LOOKING")
	require.False(t, s.LacksLogger(), "the new release has not run")
	s.Stopped(1)
	s.Started(1)
	s.Runs(1, history.NewVersion)
	require.True(t, s.LacksLogger())
	s.prints(1, "INFO QuorumPeer - LOOKING")
	require.False(t, s.LacksLogger())
}

func TestAnExitIsNotBlamedOnSLF4J(t *testing.T) {
	for last, want := range map[string]string{noProviders: "its output does not say why", "Invalid config": "Invalid config"} {
		s := newScript()
		failure := &history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1", Message: last}
		s.log.Fact(history.Fact{Kind: history.ProcessFailed, Client: -1, Guest: &history.Guest{Failure: failure}})
		found := s.check(t, LogChecker).Findings
		require.Len(t, found, 1)
		require.Contains(t, found[0].Message, "ends with exit code 1: "+want)
	}
}
