//go:build linux && (amd64 || arm64)

package verdicts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// A client panics after the run has stopped its peers. The script is spelled out, so that no change of the generator loses it.
func TestAPanicAfterAnEarlyStopIsAFinding(t *testing.T) {
	slowtest.Rebuilds(t)
	p := program{number: 415260707, seed: 1857, Script: Script{
		Work: Relay, Ending: Closes, GivesUp: Returns, Session: 4, Rounds: 9, Clients: 3, Servers: 1, With: []string{"slowness", "pauses"},
		Misdeeds: []Misdeed{{Crash, Mark("peer-left", 3, 15)}, {TwoHolders, Mark("peer-left", 3, 15)}},
	}}
	h := inGo("B", nil).newProject(t, nil).hunt(t, p)
	require.Contains(t, h.truth, Crash.Done(), "the seed no longer reaches that moment")
	require.Zero(t, h.brokenLaw(), h.output)
}
