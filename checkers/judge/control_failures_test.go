package judge

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

func TestAFailureOfAControlRunWithoutFaultsIsADoubtOfLevel2(t *testing.T) {
	crash := outcome.Finding{Rule: "guest-panic", Signature: "guest-panic: known", Class: outcome.Bug}
	control := &outcome.Outcome{
		Checks: []outcome.Check{{Findings: []outcome.Finding{crash}}},
		Ledger: []recorded.Entry{{Signature: crash.Signature, Kind: recorded.OwnCheck}},
	}
	var out, accepting outcome.Outcome
	QuoteFailuresWithoutFaults(&out, control, nil)
	require.Len(t, out.Warnings, 1)
	require.Equal(t, warnings.Finding, warnings.ResultOf(out.Warnings[0].Kind))

	QuoteFailuresWithoutFaults(&accepting, control, []string{"guest-panic [bug]"})
	require.Empty(t, accepting.Warnings)
}
