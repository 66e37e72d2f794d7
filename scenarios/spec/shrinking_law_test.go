package spec_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Shrinking weakens and replaces faults, but tries no plan that the test would not allow.
func TestCandidatesHaveOnlyAllowedFaults(t *testing.T) {
	file := filepath.Join(t.TempDir(), "s.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`roles:
  - {name: store, server: true, command: sleep 1000}
  - {name: web, server: true, count: 3, command: sleep 1000}
  - {name: user, count: 2, command: sleep 1000}
faults: {kinds: [slowlink, kill, pause], spare: [store]}
`), 0o666))
	s, _, err := readShortFile(file)
	require.NoError(t, err)
	withLimits, without := 0, 0
	for seed := range uint64(20) {
		p := s.Draw(seed + 1)
		counting := func(forbidden *int) func(*scenarios.Plan) bool {
			r := rand.New(rand.NewPCG(seed, 2))
			return func(c *scenarios.Plan) bool {
				allowed := *c
				if s.Restrict(&allowed); !slices.Equal(allowed.Faults, c.Faults) {
					*forbidden++
				}
				return len(c.Faults) >= min(2, len(p.Faults)) && r.IntN(3) == 0
			}
		}
		shrink.LimitsOf(s, p, shrink.Premises{}).Shrink(p, counting(&withLimits), 300, false)
		shrink.Plan(p, counting(&without), 300)
	}
	require.Zero(t, withLimits)
	require.NotZero(t, without, "the searches do come to such plans")
}
