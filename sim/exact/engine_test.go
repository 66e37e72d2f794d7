//go:build zoobreak_exact

package exact_test

import (
	"encoding/json"
	"flag"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

var newEngine = flag.Bool("rewrite", false, "record the digests of a new engine in "+digestsFile)

const digestsFile = "testdata/digests.json"

// recorded is saved plans with guests, one for each policy, and their digests under one engine.
type recorded struct {
	Engine  int               `json:"engine"`
	Digests []string          `json:"digests"`
	Plans   []json.RawMessage `json:"plans"`
}

// A finding is compared by digest if its engine is the current one. So a change of digests without a new
// engine would make users' saved findings look nondeterministic.
func TestDigestsChangeOnlyWithTheEngine(t *testing.T) {
	var want recorded
	text, err := os.ReadFile(digestsFile)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &want))
	got, s := recorded{Engine: scenarios.Engine, Plans: want.Plans}, troubledLock()
	for i := len(got.Plans); i < len(guest.Policies); i++ {
		p := s.Draw(uint64(i + 1))
		p.Schedule = guest.Schedule{Policy: guest.Policies[i], Seed: 1}
		got.Plans = append(got.Plans, p.JSON())
	}
	for _, text := range got.Plans {
		p, err := scenarios.ParsePlan(text)
		require.NoError(t, err)
		got.Digests = append(got.Digests, digestOf(s, p))
	}
	if *newEngine && got.Engine > want.Engine {
		text, err := json.Marshal(got)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(digestsFile, append(text, '\n'), 0o666))
		return
	}
	const record = "go run ./cmd/zoobreak test ./sim/exact -run Engine -rewrite"
	require.Equal(t, want.Engine, got.Engine, "record the digests of the new engine: "+record)
	require.Equal(t, want.Digests, got.Digests, "saved plans run differently: increase scenarios.Engine, then "+record)
}
