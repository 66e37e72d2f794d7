package regression

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestCrashesWithOneShrunkCauseAreListedTogether(t *testing.T) {
	s := library.All()[0]
	found := func(rule, place string, faults ...fault.Clause) hunt.Found {
		p := s.Draw(1)
		p.Faults = faults
		f := hunt.Seen(s, p, &outcome.Outcome{}, outcome.Finding{Rule: rule, Signature: place})
		f.Reproduced, f.Of = 1, 1
		return f
	}
	cutShort := func(client int) fault.Clause {
		return fault.Clause{Kind: fault.Reset, Who: fault.Client(client), At: clock.Span(client * 1e6), On: fault.OnReceiving, Nth: client}
	}
	var listed []string
	for _, f := range withCrashesTogether([]hunt.Found{
		found("process-crash", "parse", cutShort(1)),
		found("process-crash", "other fault", fault.Clause{Kind: fault.Reset, Who: fault.Client(1)}),
		found("view-converges", "no crash", cutShort(1)),
		found("process-crash", "no fault"),
		found("process-crash", "no fault either"),
		found("process-crash", "decode", cutShort(2)),
	}) {
		listed = append(append(listed, f.Finding.Signature), f.Notes...)
	}
	require.Equal(t, []string{
		"parse", "decode", "This may be the same bug as another crash, whose plan has shrunk to the same faults: parse",
		"other fault", "no crash", "no fault", "no fault either",
	}, listed)
}
