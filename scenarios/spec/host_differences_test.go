package spec_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// distinctValues runs a plan, and returns how many different values its guests have printed after each "name=".
func distinctValues(s *scenarios.Scenario, p *scenarios.Plan) map[string]int {
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	counts, seen := map[string]int{}, map[string]bool{}
	for _, op := range out.History.Ops {
		name, _, found := strings.Cut(op.Name, "=")
		if op.Kind == history.Note && found && !seen[op.Name] {
			seen[op.Name] = true
			counts[name]++
		}
	}
	return counts
}

func TestGoGuestsReadDifferentNanoseconds(t *testing.T) {
	s := scenarios.Guests("clocks", 1, 5, time.Second, time.Second, func(p *guest.Process, _ []workloads.Op) {
		p.Printf("now=%d", time.Now().UnixNano())
	}).WithoutFaults()
	p := s.Draw(1)
	require.Equal(t, 5, distinctValues(s, p)["now"])
	p.Engine = 7
	require.Equal(t, 1, distinctValues(s, p)["now"])
}

const threeShells = `roles:
  - name: node
    server: true
    count: 3
    disk: true
    command: date +now=%s%N; echo pid=$$; read up idle </proc/uptime; echo uptime=$up; exec sleep 1000
probe: "true"
`

func shellScenario(t *testing.T, text string) *scenarios.Scenario {
	realproc.Need(t)
	file := filepath.Join(t.TempDir(), "system.yaml")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o666))
	s, _, err := readShortFile(file)
	require.NoError(t, err)
	return s
}

func TestRealProcessesDifferBetweenHostsAndBoots(t *testing.T) {
	s := shellScenario(t, threeShells)
	p := s.Draw(1)
	p.Faults = []fault.Clause{{Kind: fault.PowerLoss, Who: fault.Servers(), At: clock.Span(time.Second), For: clock.Span(time.Second)}}
	p.Lasting = nil
	require.Equal(t, map[string]int{"now": 6, "pid": 6, "uptime": 6}, distinctValues(s, p))
	p.Engine = 7
	require.Equal(t, 2, distinctValues(s, p)["pid"])
}

func TestOnlyDiskDamageDrawsUnorderedAppends(t *testing.T) {
	drawn := func(text string) bool {
		s := shellScenario(t, text)
		return slices.ContainsFunc([]uint64{1, 2, 3, 4, 5, 6, 7, 8}, func(seed uint64) bool { return s.Draw(seed).Knobs.UnorderedAppends })
	}
	require.False(t, drawn(threeShells))
	require.True(t, drawn(threeShells+"with: [disk-damage]\n"))
}
