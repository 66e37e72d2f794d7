package fault_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A clause survives the history, both as a value and as the text that earlier releases recorded.
func TestClausesSurviveTheHistory(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"at 0s restart servers",
		"at 2.1s on logged of follower 3 for 6.3s powerloss it",
		"at 1s on acquire of client 2 1 for 1s cut client 2",
		"at 1s for 2s slowlink link leader > client 2 by 50ms",
		"at 1s for 2s throttle link server 1 - server 3 to 2000B/s",
		"at 1s for 2s clockrate majority to 150%",
		"at 1s for 2s clockstep client 27 by 3s",
		"at 1s clockjump leader by -3s",
		"at 1s for 2s stall server 2 stage synced",
		"at 1s for 2s rack.flap minority by 10ms",
	} {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		require.Equal(t, c, fault.Recorded(c.Record()))

		old := history.Fact{Kind: history.FaultOn, Note: text}
		old.Upgrade()
		require.Equal(t, c.Record(), old.Fault, text)
	}
}
