package reports

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAMessageThatIsCutShortIsNamed(t *testing.T) {
	const cut = "a message from server 2 to client A is cut short after 8 of its 98 bytes"
	for on, want := range map[string]string{
		"receiving": cut + ", and its connection breaks (reset)",
		"":          "the connections of client A are reset (reset); " + cut,
	} {
		f := &history.Fact{
			Kind:  history.FaultOn,
			Fault: &history.Fault{Kind: "reset", Who: history.Target{Kind: "client", Index: 1}, On: on},
			Hosts: &history.Hosts{Clients: []int{1}, Partial: []recorded.PartialMessage{{From: -2, To: 1, Arrived: 8, Size: 98}}},
		}
		require.Equal(t, want, wording{setting: new(setting)}.partialText(f))
	}
}
