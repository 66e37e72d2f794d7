package overtcp_test

import (
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock/wall"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/disk/osdisk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/inbox"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/tcp"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/register"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/workloads"
)

// machine is a real host: TCP, files and the clock, and the goroutine on which its process runs.
type machine struct {
	name  string
	box   *inbox.Inbox
	clock *wall.Clock
	net   *tcp.Network
	disk  *osdisk.Disk
	ended chan struct{}
	owner sim.Server
}

func open(t *testing.T, dir, name string, book *sync.Map) *machine {
	m := &machine{name: name, box: inbox.New(), ended: make(chan struct{})}
	m.clock = wall.New(m.box, func() { m.owner.Wake(m.clock.Now()) })
	resolve := func(a net.Addr) string {
		at, _ := book.Load(a)
		return at.(string)
	}
	var err error
	m.net, err = tcp.New(tcp.Config{Bind: map[net.Port]string{register.Port: "127.0.0.1:0"}, Resolve: resolve}, m.box,
		func(ev net.Event) { m.owner.NetEvent(m.clock.Now(), ev) })
	require.NoError(t, err)
	book.Store(net.MakeAddr(name, register.Port), m.net.Bound(register.Port))
	m.disk, err = osdisk.Open(filepath.Join(dir, name), m.box, func(d disk.Done) { m.owner.DiskDone(m.clock.Now(), d) })
	require.NoError(t, err)
	return m
}

// run boots the process, and hands it events until stop.
func (m *machine) run(t *testing.T, boot sim.Boot) {
	go func() {
		defer close(m.ended)
		env := sim.Env{Net: m.net, Disk: m.disk, Alarm: m.clock, Leads: func(uint64) {}, Halted: func(why string) { t.Error(why) }}
		var err error
		if m.owner, err = boot(env, m.clock.Now()); err != nil {
			t.Error(err)
		}
		m.box.Run()
		m.net.Stop()
		m.disk.Stop()
		m.clock.Stop()
	}()
}

func (m *machine) stop() {
	m.box.Post(m.box.Close)
	<-m.ended
}

// life runs three servers and a client until the client has finished its operations or time is up.
func life(t *testing.T, dir string, log *history.Log, ops []workloads.Op) {
	servers := []string{"10.0.0.1", "10.0.0.2", "10.0.0.3"}
	book := &sync.Map{}
	var machines []*machine
	for _, name := range append(servers, "10.0.1.1") {
		machines = append(machines, open(t, dir, name, book))
	}
	service, world := register.Service(), scenarios.World{Servers: servers, Log: log}
	for i, m := range machines[:3] {
		m.run(t, service.Server(world, i+1))
	}
	user, total := machines[3], len(log.Ops)+len(ops)
	user.run(t, service.Client(world, 1, ops))
	idle := func() (yes bool) {
		user.box.Call(func() {
			yes = len(log.Ops) == total && !slices.ContainsFunc(log.Ops, func(op history.Op) bool { return op.Status == history.Pending })
		})
		return yes
	}
	for end := time.Now().Add(20 * time.Second); !idle() && time.Now().Before(end); {
		time.Sleep(time.Millisecond)
	}
	for _, m := range machines {
		m.stop()
	}
}

// The state machines of scenarios/register also run on TCP and files, and what they wrote survives a restart.
func TestASimulatedServiceRunsOnTheRealMachine(t *testing.T) {
	linearizable := register.Service().Checkers[0]
	dir := t.TempDir()
	var ops []workloads.Op
	for i := range 20 {
		ops = append(ops, workloads.Op{Client: 1, Do: "set", Path: "/register", Value: strconv.Itoa(100 + i)}, workloads.Op{Client: 1, Do: "get", Path: "/register"})
	}
	log := &history.Log{}
	life(t, dir, log, ops)
	require.Len(t, log.Ops, len(ops))
	require.Greater(t, succeeded(log.Ops), len(ops)/2)
	life(t, dir, log, []workloads.Op{ops[1], ops[1], ops[1]})
	second := log.Ops[len(ops):]
	require.Positive(t, succeeded(second))
	require.Empty(t, linearizable.Check(log).Findings)
	for i := range second {
		second[i].Text = "0"
	}
	require.NotEmpty(t, linearizable.Check(log).Findings, "it would be noticed if the second life knew nothing")
}

func succeeded(ops []history.Op) (n int) {
	for _, op := range ops {
		if op.Status == history.OK {
			n++
		}
	}
	return n
}
