package judge

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
)

func TestOlderPlansHaveOneSignatureForStaleChildren(t *testing.T) {
	view := func(shape string) outcome.Finding {
		return outcome.Finding{Rule: programs.ViewConverges, Signature: "view-converges: " + shape}
	}
	missing := view("stale children; a missing child")
	missing.Message = "missing"
	private.Of(&missing).Repeats = []outcome.Finding{{Message: "again"}}
	checks := []outcome.Check{{Findings: []outcome.Finding{view("stale children; an extra child"), view("stale data"), missing}}}
	JoinStaleChildren(checks)

	found := checks[0].Findings
	require.Len(t, found, 2)
	require.Equal(t, "view-converges: stale children", found[0].Signature)
	require.Equal(t, []outcome.Finding{{Message: "missing"}, {Message: "again"}}, private.Of(&found[0]).Repeats)
	require.Equal(t, view("stale data"), found[1])
}
