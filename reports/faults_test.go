package reports

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestWhatFaultsDoInWords(t *testing.T) {
	for clause, want := range map[string]string{
		"at 0s on read 1 for 7.911s oneway client 1":           "outgoing traffic of client A is blocked (oneway)",
		"at 2s on logged of server 2 3 for 6.3s powerloss it":  "the host that triggered the fault loses power and its unsynced data (powerloss)",
		"at 2s on acquire of client 2 1 for 1s cut client 2":   "traffic between client B and the servers is blocked (cut)",
		"at 1s for 1s cut link server 1 - client 2":            "traffic between server 1 and client B is blocked (cut)",
		"at 1s for 1s slowlink link leader > server 3 by 50ms": "traffic from the leader to server 3 is delayed by 50ms (slowlink)",
		"at 1s for 1s isolate minority":                        "traffic to and from a minority of the servers is blocked (isolate)",
		"at 1s for 1s stall follower stage commit":             "the commit stage of a follower is stalled (stall)",
		"at 1s for 1s test.stutter client 1":                   "test.stutter client A",
	} {
		f := history.Fact{Kind: history.FaultOn, Note: clause}
		f.Upgrade()
		require.Equal(t, want, wording{setting: new(setting)}.faultText(f.Fault, nil))
	}
}
