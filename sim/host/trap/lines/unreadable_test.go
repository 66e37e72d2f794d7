package lines

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func TestAnUnreadableDeclarationEndsTheOlderOne(t *testing.T) {
	for _, c := range []struct {
		older, logged string
		want          record.Request
	}{
		{"eventually ok true", "INFO zoobreak: eventually ok None", record.Unreadable{Kind: factkind.UnreadableEventually, Text: "ok None"}},
		{"eventually ok true", "so it says zoobreak: eventually ok false", record.Unreadable{Kind: factkind.UnreadableEventually, Text: "ok false"}},
		{"eventually ok true", "so it says zoobreak: eventually ok true", nil},
		{"leading /e", "INFO zoobreak: not-leading /e any more", record.Retract{Path: "/e"}},
		{"leading /e", "INFO zoobreak: not-leading /other any more", nil},
		{"acquired /l", "INFO zoobreak: releasing /l at last", &record.Task{Step: record.Releasing{Lock: "/l", IfKnown: true}}},
	} {
		r, former := NewReader(nil, false), NewReader(nil, false)
		former.KeepOlderValues()
		r.Read(Prefix+c.older, false)
		former.Read(Prefix+c.older, false)
		require.Empty(t, former.Read(c.logged, false).Requests, c.logged)
		got := r.Read(c.logged, false).Requests
		if c.want == nil {
			require.Empty(t, got, c.logged)
		} else {
			require.Equal(t, []record.Request{c.want}, got, c.logged)
		}
	}
}
