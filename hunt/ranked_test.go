package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestTheRuleThatBrokeFirstLeads(t *testing.T) {
	broken := func(rule string, at uint64) outcome.Finding {
		return outcome.Finding{Rule: rule, Class: outcome.Bug, Evidence: []uint64{1, at}}
	}
	require.Equal(t, "always", Telling([]outcome.Finding{broken("one-holder", 90), broken("always", 40)}).Rule)
	require.Equal(t, "one-holder", Telling([]outcome.Finding{broken("always", 90), broken("one-holder", 40)}).Rule)
}
