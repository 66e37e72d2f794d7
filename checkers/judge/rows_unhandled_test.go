package judge

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

func TestAnUnhandledExceptionFailsOnlyAStrictTest(t *testing.T) {
	for _, c := range []struct {
		story   *story
		part    recorded.ProgramPart
		message string
		want    recorded.Ruling
	}{
		{newStory().loses(), recorded.PeriodicTask, loss, recorded.Doubted},
		{newStory().loses(), recorded.Callback, loss, recorded.Harmless},
		{newStory().loses(), recorded.Callback, lost, recorded.Doubted},
		{newStory().loses(), recorded.Callback, "KeyError: 'a'", recorded.Doubted},
		{newStory().at(0), recorded.Callback, loss, recorded.Doubted},
	} {
		s := c.story
		crash := recorded.BackgroundCrash{Client: 1, At: s.now, Failure: recorded.Crash{Message: c.message}}
		s.log.End.ProvokedCrashes = []recorded.ProvokedCrash{{BackgroundCrash: crash, Part: c.part}}
		require.Equal(t, c.want, s.decide(Run{}).Ledger[0].Ruling, "%s, %s", c.part, c.message)
		require.Equal(t, c.want == recorded.Doubted, len(s.decide(Run{Strict: warnings.Level1}).Findings()) > 0)

		s.log.End.ProvokedCrashes[0].Level = warnings.Level2
		require.Empty(t, s.decide(Run{Strict: warnings.Level1}).Findings())
		require.Equal(t, c.want == recorded.Doubted, len(s.decide(Run{Strict: warnings.Level1}).Warnings) > 0)
		require.Equal(t, c.want == recorded.Doubted, len(s.decide(Run{Strict: warnings.Level2}).Findings()) > 0)
	}
}
