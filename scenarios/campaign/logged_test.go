package campaign

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// What guests log stands below an event, and must not hide the event from who reads the trace.
func TestLinesOfGuestsStayWithTheirEvent(t *testing.T) {
	const logged = `0.500000s  client A           logs "hello"`
	events, err := decodeTrace(encodeTrace([]string{"      7    0.400000s  world              begins\n           " + logged}))
	require.NoError(t, err)
	require.Equal(t, []TraceEvent{{Event: 7, At: 4e8, Actor: "world", What: "begins", Logged: []string{logged}}}, events)
}
