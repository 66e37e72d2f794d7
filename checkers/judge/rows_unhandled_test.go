package judge

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAnUnhandledExceptionFailsOnlyAStrictTest(t *testing.T) {
	for _, c := range []struct {
		story   *story
		part    recorded.ProgramPart
		message string
		want    recorded.Ruling
	}{
		{newStory().loses(), recorded.PeriodicTask, loss, recorded.Stands},
		{newStory().loses(), recorded.Callback, loss, recorded.Harmless},
		{newStory().loses(), recorded.Callback, lost, recorded.Stands},
		{newStory().loses(), recorded.Callback, "KeyError: 'a'", recorded.Stands},
		{newStory().at(0), recorded.Callback, loss, recorded.Stands},
	} {
		s := c.story
		crash := recorded.BackgroundCrash{Client: 1, At: s.now, Failure: recorded.Crash{Message: c.message}}
		s.log.End.ProvokedCrashes = []recorded.ProvokedCrash{{BackgroundCrash: crash, Part: c.part}}
		require.Equal(t, c.want, s.decide(Run{}).Ledger[0].Ruling, "%s, %s", c.part, c.message)
		require.Equal(t, c.want == recorded.Stands, len(s.decide(Run{}).Findings()) > 0)
	}
}

func TestACallbackThatUsesAClosedClientIsNotExcusedByAnOldFault(t *testing.T) {
	ruling := func(second int) recorded.Ruling {
		s := newStory().loses().reconnects(1)
		s.log.Ops[len(s.log.Ops)-1].Detail = &history.Detail{HeardAt: clock.Instant(time.Hour)}
		crash := recorded.BackgroundCrash{Client: 1, At: s.at(second).now, Failure: recorded.Crash{Message: loss}}
		s.log.End.ProvokedCrashes = []recorded.ProvokedCrash{{BackgroundCrash: crash, Part: recorded.Callback}}
		return s.decide(Run{}).Ledger[0].Ruling
	}
	require.Equal(t, recorded.Harmless, ruling(67))
	require.Equal(t, recorded.Stands, ruling(200))
}
