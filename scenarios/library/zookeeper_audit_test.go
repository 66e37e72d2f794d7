package library

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// tampered runs a plan of replication, without faults, on servers that get another environment.
func tampered(t *testing.T, change func(env *sim.Env)) string {
	s := replication()
	s.Service = scenarios.ZooKeeper()
	s.Service.Server = func(w scenarios.World, id int) sim.Boot {
		boot := scenarios.ZooKeeper().Server(w, id)
		return func(env sim.Env, now clock.Now) (sim.Server, error) {
			change(&env)
			return boot(env, now)
		}
	}
	p := s.Draw(1)
	p.Servers, p.Observers, p.Modes, p.Faults, p.Knobs, p.Noise = 3, 0, scenarios.Modes{}, nil, scenarios.Knobs{SnapshotEvery: 2}, scenarios.Noise{{Key: 1}}
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{CrossCheck: 1})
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

// A standalone server continues its zxids across restarts, which the invariants of an ensemble forbid.
func TestStandaloneServer(t *testing.T) {
	t.Parallel()
	s := replication()
	p := s.Draw(1)
	p.Servers, p.Observers, p.Modes, p.Knobs, p.Workload = 1, 0, scenarios.Modes{Standalone: true}, scenarios.Knobs{}, "writers"
	p.Faults = []fault.Clause{{Kind: fault.PowerLoss, Who: fault.Server(1), At: clock.Span(8 * time.Second), For: clock.Span(time.Second)}}
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true, CrossCheck: 1})
	require.Equal(t, outcome.Pass, out.Verdict)
	p.Modes.Standalone = false
	require.NotEmpty(t, scenarios.Recheck(s, p, out).Findings())
}

// The reference model does not take a server's word for why it refused a reconfig.
func TestGroundlessRefusalsOfAReconfig(t *testing.T) {
	t.Parallel()
	s := apiMembers()
	p := s.Draw(1)
	change := []workloads.Send{{Op: "reconfig", Value: "-3"}}
	p.Faults, p.Knobs, p.Ops = nil, scenarios.Knobs{}, []workloads.Op{{Client: 1, At: clock.Span(2 * time.Second), Do: "send", Send: change}}
	require.NoError(t, s.Admit(p))
	for _, code := range []wire.Code{wire.NoAuth, wire.NewConfigNoQuorum, wire.ReconfigInProgress} {
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		for i, f := range out.History.Facts {
			if f.Kind == history.Applied && f.Code == wire.NoAuth {
				out.History.Facts[i].Code = code
			}
		}
		for _, f := range out.History.Frames {
			if h := wire.DecodeReplyHeader(wire.NewDecoder(f.Bytes)); f.Way == history.Got && h.Err == wire.NoAuth {
				binary.BigEndian.PutUint32(f.Bytes[12:], uint32(code))
			}
		}
		require.Equal(t, code != wire.NoAuth, len(scenarios.Recheck(s, p, out).Findings()) > 0, code)
	}
}
