package lines

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func TestAttemptsEndByTheirIDs(t *testing.T) {
	r := NewReader(nil, false)
	read := func(text string) Line { return r.Read(Prefix+text, false) }
	first, second := read(`attempt "a put" 1`).Requests[0], read(`attempt "a put" 2`).Requests[0]
	failed := read(`attempt-failed "a put" 1 OSError: no route`).Requests[0].(record.AttemptEnded)
	require.Same(t, first, failed.Attempt)
	require.Equal(t, record.AttemptEnded{Attempt: failed.Attempt, Failed: true, Error: "OSError: no route"}, failed)
	require.Same(t, second, read(`attempt-ok "a put" 2`).Requests[0].(record.AttemptEnded).Attempt)

	require.Contains(t, read(`attempt-ok "a put" 1`).Failure.Message, "no attempt with this name and id is under way")
	require.Contains(t, read(`attempt put`).Failure.Message, "the id is missing")
}
