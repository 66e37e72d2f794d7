package scenarios

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/sim"
)

// tampered runs a plan of replication, without faults, on servers that get another environment.
func tampered(t *testing.T, change func(env *sim.Env)) string {
	s := replication()
	s.Service = ZooKeeper()
	s.Service.Server = func(w World, id int) sim.Boot {
		boot := bootServer(w, id)
		return func(env sim.Env, now clock.Now) (sim.Server, error) {
			change(&env)
			return boot(env, now)
		}
	}
	p := s.Draw(1)
	p.Faults, p.Knobs, p.Noise = nil, Knobs{SnapshotEvery: 2}, Noise{{Key: 1}}
	require.NoError(t, s.Admit(p))
	out, _ := Run(s, p, Options{CrossCheck: 1})
	if found := out.Findings(); len(found) > 0 {
		return found[0].Signature
	}
	return ""
}

// editedDisk changes the operations that are submitted to it.
type editedDisk struct {
	disk.Disk
	edit func(op disk.Op) disk.Op
}

func (d editedDisk) Submit(id uint64, ops []disk.Op) {
	for i := range ops {
		ops[i] = d.edit(ops[i])
	}
	d.Disk.Submit(id, ops)
}

func TestAuditsNoticeWhatNoClientSees(t *testing.T) {
	t.Parallel()
	require.Empty(t, tampered(t, func(*sim.Env) {}))
	require.Contains(t, tampered(t, func(env *sim.Env) {
		env.Disk = editedDisk{env.Disk, func(op disk.Op) disk.Op {
			if op.Kind == disk.Remove {
				return disk.Op{Kind: disk.SyncDir}
			}
			return op
		}}
	}), "no file is left over")

	starts := 0
	require.Contains(t, tampered(t, func(env *sim.Env) {
		if starts++; starts == 1 { // only in the first run
			env.Net.Dial(net.MakeAddr(sim.ServerHost(2), 1))
		}
	}), "two runs of one plan have the same events")
}

func TestAuditOfTheStatus(t *testing.T) {
	t.Parallel()
	all := []node.Status{
		{ID: 1, Role: node.Leading, Serving: true, Leader: 1, Epoch: 1, Learners: 1, Synced: 1},
		{ID: 2, Role: node.Following, Serving: true, Leader: 1, Epoch: 1},
	}
	auditStatus(all)
	all[1].Role = node.Observing
	require.PanicsWithError(t, "invariant violated: a leader's status counts its learners", func() { auditStatus(all) })
}
