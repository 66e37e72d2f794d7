package hunt_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
)

// An acceptance counts up to its last day, and no longer; a slip in the file is told.
func TestReadAcceptances(t *testing.T) {
	file := filepath.Join(t.TempDir(), "accepted.json")
	today := time.Date(2027, 1, 31, 15, 0, 0, 0, time.UTC)
	none, _, err := hunt.ReadAcceptances(file, today)
	require.NoError(t, err)
	require.Empty(t, none)
	say := func(text string) { require.NoError(t, os.WriteFile(file, []byte(text), 0o666)) }

	say(`[{"rule": "A", "reason": "x"}, {"rule": "B", "reason": "y", "until": "2027-01-31"}, {"rule": "C", "reason": "z", "until": "2027-01-30"}]`)
	accepted, expired, err := hunt.ReadAcceptances(file, today)
	require.NoError(t, err)
	require.Equal(t, []hunt.Acceptance{{Rule: "A", Reason: "x"}, {Rule: "B", Reason: "y", Until: "2027-01-31"}}, accepted)
	require.Equal(t, []hunt.Acceptance{{Rule: "C", Reason: "z", Until: "2027-01-30"}}, expired)
	accepted, _, err = hunt.ReadAcceptances(file, today.Add(9*time.Hour))
	require.NoError(t, err)
	require.Len(t, accepted, 1, "from midnight on")

	for text, says := range map[string]string{
		`[{"rule": "A"}]`: "accepted.json: line 1, [0]: a rule and a reason are needed",
		`[{"rule": "A", "reason": "x", "until": "soon"}]`: `line 1, [0]: until is "soon"; it must be a date, such as 2027-01-31`,
		"[\n{\"ruel\": \"A\"}]":                           "line 2, [0].ruel: there is no such field; there are rule, reason, until",
		`{`:                                               "line 1: unexpected end of JSON input",
		`{}`:                                              "line 1: it is an object, and must be a list",
	} {
		say(text)
		_, _, err := hunt.ReadAcceptances(file, today)
		require.ErrorContains(t, err, says)
	}
}
