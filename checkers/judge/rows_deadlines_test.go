package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestADeadlineMayDieWithItsOnlyReporter(t *testing.T) {
	for name, c := range map[string]struct {
		reporter, killed int
		unasked          bool
		want             recorded.Ruling
	}{
		"the caller is killed":      {1, 1, true, recorded.Doubted},
		"the test asks for kills":   {1, 1, false, recorded.Stands},
		"another one is killed":     {1, 2, true, recorded.Stands},
		"a worker reports the work": {2, 1, true, recorded.Stands},
	} {
		s := newStory()
		states := func(kind history.FactKind, client int, id string) uint64 {
			return s.fact(history.Fact{Kind: kind, Client: client, Guest: &history.Guest{Statement: &recorded.Statement{Name: "served", ID: id}}})
		}
		states(factkind.DeclaredWithin, 1, "first")
		states(factkind.DeclaredHappened, c.reporter, "first")
		due := states(factkind.DeclaredWithin, 1, "second")
		s.fact(history.Fact{Kind: history.ClientStopped, Client: c.killed, Cause: history.Killed})
		missed := outcome.Finding{Checker: "within", Rule: "within", Message: "it is late", Evidence: []uint64{due}}
		assert.Equal(t, c.want, s.at(60).ruling(t, Run{UnaskedKills: c.unasked}, missed), name)
	}
}
