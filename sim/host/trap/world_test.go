//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// world is a network with guests, and no faults but those that a test makes.
type world struct {
	t       testing.TB
	seed    uint64
	kernel  *kernel.Kernel
	net     *simnet.Net
	log     history.Log
	guests  []*guest
	limits  []history.Limit
	inputs  []history.Limit // from the real machine
	aborted *history.Limit
	adjust  func(*trap.Config) // if set, it changes that of each new guest
}

type guest struct {
	*trap.Guest
	host  *simnet.Host
	disk  *fs.Disk
	lines []string
}

func (g *guest) output() string { return strings.Join(g.lines, "\n") }

func newWorld(t testing.TB, seed uint64) *world {
	realproc.Need(t)
	w := &world{t: t, seed: seed, kernel: kernel.New()}
	w.net = simnet.New(w.kernel, sim.LocalLink)
	return w
}

var date = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// start adds a guest with a disk, on the host client1, client2 and so on.
func (w *world) start(args ...string) *guest {
	n := len(w.guests) + 1
	p, err := program.Template{Args: args, Env: []string{guestEnv + "=1"}}.For(nil)
	require.NoError(w.t, err)
	key := rng.New(w.seed).Int(uint64(n))
	g := &guest{host: w.net.AddHost(sim.ClientHost(n)), disk: fs.New(fs.Config{MinSync: time.Millisecond, MaxSync: time.Millisecond, Key: key})}
	names := socket.Names{Groups: []socket.Group{{Each: "client", Hosts: []string{sim.ClientHost(1), sim.ClientHost(2)}}}}
	c := trap.Config{
		Program: p, HostName: "client" + string(rune('0'+n)), Date: date,
		Machine: machine.Config{
			Kernel: w.kernel, Host: g.host, Key: key, Disk: g.disk,
			Record:  record.Config{Log: &w.log, Client: n, Name: history.ClientName(n), Echo: func(l string) { g.lines = append(g.lines, l) }},
			Sockets: socket.Config{Names: names, Tap: func(net.Port) socket.Tap { return nil }},
		},
		Limit: w.reach,
		Abort: func(l history.Limit) { w.aborted = &l; w.kernel.Stop() },
	}
	if w.adjust != nil {
		w.adjust(&c)
	}
	g.Guest = trap.New(c)
	w.t.Cleanup(g.Close)
	w.guests = append(w.guests, g)
	g.Start()
	return g
}

func (w *world) reach(l history.Limit) bool {
	if l.Kind == history.RealInput {
		w.inputs = append(w.inputs, l)
	} else {
		w.limits = append(w.limits, l)
	}
	return false
}

func (w *world) pass(d time.Duration) {
	require.NoError(w.t, w.kernel.Run(w.kernel.Now().Add(d)))
}

func (w *world) failures() (all []history.ProcessFailure) {
	for _, f := range w.log.Facts {
		if f.Kind == history.ProcessFailed {
			all = append(all, *f.Guest.Failure)
		}
	}
	return all
}

// run returns the output of a program that must succeed within a virtual hour, and must be refused nothing.
func run(t testing.TB, seed uint64, args ...string) string {
	t.Helper()
	w := newWorld(t, seed)
	g := w.start(args...)
	w.pass(time.Hour)
	require.Nil(t, w.aborted, g.output())
	require.False(t, g.Alive(), "it has not ended:\n%s", g.output())
	require.Empty(t, w.failures(), g.output())
	require.Empty(t, w.limits, g.output())
	return g.output()
}

// numbersOf returns lines of Python that define SYS_name for each system call.
func numbersOf(names ...string) (script string) {
	for _, name := range names {
		script += fmt.Sprintf("\nSYS_%s = %d", name, slices.Index(abi.CallNames(), name))
	}
	return script
}
