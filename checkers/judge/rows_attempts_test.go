package judge

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAFailedCallIsExcusedUntilItsClientHasRecovered(t *testing.T) {
	const stoppedAt = 400
	for name, c := range map[string]struct {
		reconnects int   // the fault ends at 65 s
		calls      []int // all fail
		judged     int
		err        string
		want       recorded.Ruling
	}{
		"in the fault":                {66, []int{30}, 30, "busy", recorded.Harmless},
		"a programming error":         {66, []int{30}, 30, "KeyError: 'a'", recorded.Stands},
		"in the recovery":             {66, []int{70, 75}, 75, "busy", recorded.Harmless},
		"after the recovery":          {66, []int{70, 77}, 77, "busy", recorded.Stands},
		"while its library backs off": {120, []int{70, 110}, 110, "busy", recorded.Harmless},
		"the first after the fault":   {66, []int{200, 201}, 200, "busy", recorded.Harmless},
		"the only one after it":       {66, []int{200}, 200, "busy", recorded.Doubted},
		"it stops trying too early":   {0, []int{70, 220}, 220, "busy", recorded.Doubted},
		"it never reconnects":         {0, []int{250, 260}, 260, "busy", recorded.Stands},
		"canceled by the stop":        {66, []int{70, 401}, 401, "context canceled", recorded.Harmless},
		"another error after that":    {66, []int{70, 401}, 401, "busy", recorded.Doubted},
	} {
		s, f := newStory(), outcome.Finding{Rule: string(recorded.Attempt), Message: c.err}
		s.at(65).fact(history.Fact{Kind: history.FaultOff, Fault: cut})
		if c.reconnects > 0 {
			s.at(c.reconnects).sends(1, history.Handshake, "", history.OK)
		}
		s.at(66).sends(2, history.Handshake, "", history.OK)
		for _, second := range c.calls {
			call := &history.Guest{Statement: &recorded.Statement{Name: "read"}, Since: s.at(second).now, Error: c.err}
			if seq := s.fact(history.Fact{Kind: factkind.AttemptFailed, Client: 1, Guest: call}); second == c.judged {
				f.Evidence = []uint64{seq}
			}
		}
		wait := &recorded.Wait{Since: clock.Instant(65 * time.Second), Converge: time.Minute, Recovery: 10 * time.Second}
		s.at(stoppedAt).fact(history.Fact{Kind: factkind.PropertiesAwaited, Guest: &history.Guest{Wait: wait}})
		require.Equal(t, c.want, s.ruling(t, Run{}, f), name)
	}
}
