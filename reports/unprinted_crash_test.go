package reports

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAnUnprintedExceptionBreaksTheRuleAndNotTheEventBeforeIt(t *testing.T) {
	s := connectedProgram()
	last := s.fact(history.Fact{Kind: history.Established, Server: 1})
	crash := recorded.BackgroundCrash{Client: clientA, At: s.now.Add(time.Second)}
	crash.Failure.Exception = "ValueError"
	s.log.End = &history.End{ProvokedCrashes: []recorded.ProvokedCrash{{BackgroundCrash: crash, Part: recorded.FutureTask}}}
	text := screen(t, Finding{
		Outcome: &outcome.Outcome{Verdict: outcome.Fail, History: &s.log},
		Record:  Record{Finding: outcome.Finding{Rule: backgroundCrashRule, Class: outcome.Bug, Evidence: []uint64{last}}},
	})
	require.Regexp(t, `client A fails in the background: ValueError +<- breaks the rule here`, text)
	require.Equal(t, 1, strings.Count(text, "<- "), text)
}
