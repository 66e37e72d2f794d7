package simstage

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/disk/simdisk"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/proc"
)

// stage is servers, and a machine on which the story is a program.
type stage struct {
	t       *testing.T
	world   *sim.World
	servers []net.Addr
	program *program
	opened  uint64
}

// program is the process of the story.
type program struct {
	*native.Hub
	rt  *proc.Runtime
	env sim.Env
}

// DiskDone implements sim.Server.
func (*program) DiskDone(clock.Now, disk.Done) { panic("simstage: nothing was asked of a disk") }

// Stop implements sim.Stopper.
func (p *program) Stop() { p.rt.Kill() }

const session = 4 * time.Second

// Start boots servers and waits until they serve.
func Start(t *testing.T, servers int) clienttest.World {
	w := &stage{t: t, world: sim.New(sim.Config{Link: sim.LocalLink, Disk: simdisk.Config{Sync: sim.OrdinaryHDD}})}
	about := scenarios.World{Session: session, Log: w.world.Log}
	for i := 1; i <= servers; i++ {
		about.Servers = append(about.Servers, sim.ServerHost(i))
		w.servers = append(w.servers, net.MakeAddr(sim.ServerHost(i), host.ClientPort))
	}
	for i := 1; i <= servers; i++ {
		w.world.AddServer(scenarios.Wire().Service.Server(about, i))
	}
	for _, p := range w.world.Servers() {
		require.NoError(t, p.Start())
	}
	require.NoError(t, w.world.AddClientProcess(w.boot).Start())
	t.Cleanup(func() { require.NoError(t, w.program.rt.Close()) })
	return clienttest.World{Do: w.do, Open: w.open, Timeout: session, Reaps: true}
}

func (w *stage) boot(env sim.Env, _ clock.Now) (sim.Server, error) {
	w.program = &program{Hub: native.NewHub(env.Net, env.Alarm), env: env}
	w.program.rt = proc.New(w.world.Kernel, proc.Config{Name: "story", Random: rng.New(1), Machine: env.Time})
	return w.program, nil
}

// do lets virtual time pass, a second at a time, until the program has ended.
func (w *stage) do(story func()) bool {
	task := w.program.rt.Spawn("main", story)
	for range 3600 {
		require.NoError(w.t, w.world.Kernel.Run(w.world.Kernel.Now().Add(time.Second)))
		if task.Done() {
			return w.program.rt.Err() == nil
		}
	}
	return false
}

func (w *stage) open(o clienttest.Options) (client.Client, clienttest.Edge) {
	w.opened++
	e := &Edge{now: func() clock.Now { return w.program.env.Time.Now() }}
	w.program.Add(func(n net.Network, a clock.Alarm) native.Member {
		e.Network = n
		e.client = native.NewClient(w.program.rt, native.Config{
			Servers: w.servers, Random: rng.New(7).Int(w.opened), Timeout: session, Policy: o.Policy,
			Violated: func(what string) { panic(what) },
		}, e, a)
		return e
	})
	return e.client, e
}
