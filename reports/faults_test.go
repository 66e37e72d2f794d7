package reports

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestWhatFaultsDoInWords(t *testing.T) {
	for clause, want := range map[string]string{
		"at 0s on read 1 for 7.911s oneway client 1":           "nothing that client A sends arrives (oneway)",
		"at 2s on logged of server 2 3 for 6.3s powerloss it":  "the host that this has waited for loses power, and what it had not synced (powerloss)",
		"at 2s on acquire of client 2 1 for 1s cut client 2":   "nothing gets between client B and the servers (cut)",
		"at 1s for 1s cut link server 1 - client 2":            "nothing gets between server 1 and client B (cut)",
		"at 1s for 1s slowlink link leader > server 3 by 50ms": "what gets from the leader to server 3 takes 50ms longer (slowlink)",
		"at 1s for 1s isolate minority":                        "nothing gets from and to a minority of the servers (isolate)",
		"at 1s for 1s stall follower stage commit":             "the stage commit of a follower does nothing (stall)",
		"at 1s for 1s test.stutter client 1":                   "test.stutter client A",
	} {
		f := history.Fact{Kind: history.FaultOn, Note: clause}
		f.Upgrade()
		require.Equal(t, want, faultText(f.Fault))
	}
}
