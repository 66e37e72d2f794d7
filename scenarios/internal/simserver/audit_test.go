package simserver_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/simserver"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/sim"
)

func TestIllegalMessagesAreRefused(t *testing.T) {
	t.Parallel()
	s := library.General()[0]
	p := s.Draw(1)
	p.Servers, p.Observers, p.Modes, p.Faults, p.Knobs, p.Noise = 3, 0, scenarios.Modes{}, nil, scenarios.Knobs{IllegalOneIn: 6}, scenarios.Noise{{Key: 2}}
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	require.Empty(t, out.Findings())
	kinds := map[string]bool{}
	for _, f := range out.History.Facts {
		if f.Kind == history.Provoked {
			kinds[f.Note] = true
		}
	}
	require.Greater(t, len(kinds), 8)

	s.Service = scenarios.ZooKeeper()
	s.Service.Server = func(w scenarios.World, id int) sim.Boot {
		boot := scenarios.ZooKeeper().Server(w, id)
		return func(env sim.Env, now clock.Now) (sim.Server, error) {
			a, err := boot(env, now)
			return simserver.Forgetful{Audited: a.(*simserver.Audited)}, err
		}
	}
	out, _ = scenarios.Run(s, p, scenarios.Options{})
	require.NotEmpty(t, out.Findings())
	require.Regexp(t, "has an illegal message|reports the rule", out.Findings()[0].Signature)

	p.Scenario, p.Workload = "servers", ""
	require.ErrorContains(t, scenarios.Servers().Admit(p), "illegal_one_in")
}

func TestAuditsOfADirectory(t *testing.T) {
	t.Parallel()
	var files disk.Reader
	s := library.General()[0]
	s.Service = scenarios.ZooKeeper()
	s.Service.Server = func(w scenarios.World, id int) sim.Boot {
		boot := scenarios.ZooKeeper().Server(w, id)
		return func(env sim.Env, now clock.Now) (sim.Server, error) {
			files = env.Disk
			return boot(env, now)
		}
	}
	p := s.Draw(1)
	p.Servers, p.Observers, p.Modes, p.Faults, p.Knobs, p.Noise = 3, 0, scenarios.Modes{}, nil, scenarios.Knobs{SnapshotEvery: 2}, scenarios.Noise{{Key: 1}}
	out, _ := scenarios.Run(s, p, scenarios.Options{})
	require.Empty(t, out.Findings())
	simserver.CheckDirectoryAudits(t, files)
}
