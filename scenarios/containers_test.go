package scenarios

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// Raw clients are held to Z6-idle-removed like any others.
func TestContainersOfRawClientsMustGo(t *testing.T) {
	t.Parallel()
	for sweep, want := range map[time.Duration]bool{rawSweep: false, time.Hour: true} {
		s := Wire().WithoutFaults()
		s.Service = RawZooKeeper(func(c *node.Config) { c.ContainerCheck = sweep })
		p := s.Draw(1)
		p.Ops = []workloads.Op{{Client: 1, At: clock.Span(time.Second), Do: "send", Send: []workloads.Send{
			{Op: "createContainer", Path: "/box", Flags: wire.FlagContainer},
			{Op: "createContainer", Path: "/never-used", Flags: wire.FlagContainer},
			{Op: "create", Path: "/box/item"},
			{Op: "delete", Path: "/box/item", Version: -1},
		}}}
		require.NoError(t, s.Admit(p))
		out, _ := Run(s, p, Options{CrossCheck: 1})
		i := slices.IndexFunc(out.Checks, func(c outcome.Check) bool { return c.Name == "containers" })
		require.GreaterOrEqual(t, i, 0, sweep)
		require.Equal(t, 1, out.Checks[i].Examined, sweep)
		_, found := out.Find("Z6-idle-removed: stays")
		require.Equal(t, want, found, sweep)
	}
}

func TestTTLNodesOfRawClientsMustGo(t *testing.T) {
	t.Parallel()
	for sweep, want := range map[time.Duration]bool{rawSweep: false, time.Hour: true} {
		s := Wire().WithoutFaults()
		s.Service = RawZooKeeper(func(c *node.Config) { c.ContainerCheck = sweep })
		p := s.Draw(1)
		p.Ops = []workloads.Op{{Client: 1, At: clock.Span(time.Second), Do: "send", Send: []workloads.Send{
			{Op: "createTTL", Path: "/brief", Flags: wire.FlagTTL, TTL: 500},
			{Op: "createTTL", Path: "/lasting", Flags: wire.FlagTTL, TTL: 60_000},
		}}}
		out, _ := Run(s, p, Options{CrossCheck: 1})
		_, found := out.Find("Z6-idle-removed: stays")
		require.Equal(t, want, found, sweep)
	}
}
