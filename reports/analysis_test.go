package reports

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestSharesSayHowSureTheyAre(t *testing.T) {
	for _, c := range []struct {
		share Share
		want  string
	}{
		{Share{0, 40}, "0 of 40 runs (0 to 9 %)"}, {Share{40, 40}, "40 of 40 runs (91 to 100 %)"},
		{Share{20, 40}, "20 of 40 runs (35 to 65 %)"}, {Share{}, "0 of 0 runs (0 to 100 %)"},
	} {
		require.Equal(t, c.want, c.share.String())
	}
	require.True(t, Share{40, 40}.Above(Share{7, 40}))
	require.False(t, Share{22, 40}.Above(Share{20, 40}), "that may be chance")
}

func TestAnAnalysisInSentences(t *testing.T) {
	a := &Analysis{
		Alone: Share{6, 40}, Without: []Part{{"the fault pause server 1", Share{0, 40}}},
		Windows: []Window{{Fault: "pause server 1", Earliest: 1e9, Latest: 2e9, Shortest: 5e8}, {Fault: "reset server 1", Earliest: 1e9, Latest: 1e9}},
		Turn:    &Turn{At: 9_291_000_000, Event: "fault begins: pause server 1", Before: Share{7, 40}, Behind: Share{40, 40}},
		Around:  &Around{Part{"naive-b07-fixed", Share{0, 40}}, outcome.Pass},
		Cone:    &Cone{Events: 12, Of: 30, Pasts: []Past{{At: 2e9, Text: "client B asks to write db = 1"}, {At: 3e9, Text: "client A asks to write db = 1", Unaware: []string{"client B writes db = 1, at 2.100000s"}}}},
	}
	require.Equal(t, []string{
		"With other latencies, the plan shows it in 6 of 40 runs (7 to 29 %).",
		"Without the fault pause server 1, in 0 of 40 runs (0 to 9 %).",
		"The fault pause server 1 may begin at any time from 1s to 2s, and must last 500ms.",
		"The fault reset server 1 may begin at any time from 1s to 1s.",
		"It became likely at 9.291000s, when fault begins: pause server 1: with other latencies after that point it appears in 40 of 40 runs (91 to 100 %), and with other latencies from just before it in 7 of 40 runs (9 to 32 %).",
		"The fixed version, naive-b07-fixed, passes the same plan. With other latencies it shows the finding in 0 of 40 runs (0 to 9 %).",
		"Of the run's 30 events, 12 can have influenced the contradicting events.",
		"When client A asks to write db = 1, at 3.000000s, no message can have informed it of this: client B writes db = 1, at 2.100000s.",
	}, a.Sentences())
	a.Around.Verdict = outcome.Vacuous
	require.Contains(t, a.Around.String(), `has the verdict "vacuous" on the same plan`)
	require.Empty(t, (*Analysis)(nil).Sentences(), "nobody has looked")
}
