package lines

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func TestBarriersAndQueues(t *testing.T) {
	for text, want := range map[string]record.Request{
		"arrived /b 3":     record.Flow{Kind: factkind.DeclaredArrived, Name: "/b", Parties: 3},
		"left /b":          record.Flow{Kind: factkind.DeclaredLeft, Name: "/b"},
		"enqueued q job 1": record.Flow{Kind: factkind.DeclaredEnqueued, Name: "q", Item: "job 1"},
		"processed q":      record.Flow{Kind: factkind.DeclaredProcessed, Name: "q"},
		"arrived /b":       nil,
		"arrived /b 0":     nil,
		"passed":           nil,
		"enqueuing q":      nil,
	} {
		word, rest := cut(text)
		a := &arguments{rest: rest}
		got := declarations[word].parse(a)
		require.Equal(t, want != nil, a.valid(), text)
		if want != nil {
			require.Equal(t, want, got)
		}
	}
	logged, _ := new(Reader).withoutFields(`processed q {"id":1} worker=2`)
	require.Equal(t, `processed q {"id":1}`, logged)
}
