package lines

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func TestStatements(t *testing.T) {
	read := func(text string) Line { return NewReader(nil, false).Read(Prefix+text, false) }
	for text, want := range map[string]record.Request{
		`eventually "I am listed" True`: record.Eventually{Name: "I am listed", Holds: true},
		`eventually listed false`:       record.Eventually{Name: "listed"},
		`within done "task 7" 1.5s`:     record.Within{Name: "done", ID: "task 7", Limit: 1500 * time.Millisecond},
		`happened "it is done" 7`:       record.Happened{Name: "it is done", ID: "7"},
	} {
		require.Equal(t, []record.Request{want}, read(text).Requests, text)
	}
	for text, says := range map[string]string{
		`eventually I am listed true`: "needs double quotes",
		`within done 2s`:              "write: within NAME ID LIMIT",
		`within done 7 0s`:            "a time such as 2s",
		`happened done`:               "the id is missing",
		`happened it is done 7`:       "too many words",
	} {
		require.Contains(t, read(text).Failure.Message, says)
	}
}
