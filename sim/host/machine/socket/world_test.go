package socket_test

import (
	"fmt"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// world is a network of hosts with stacks.
type world struct {
	k     *kernel.Kernel
	net   *simnet.Net
	names socket.Names
	hosts []*simnet.Host
}

func newWorld() *world {
	k := kernel.New()
	return &world{k: k, net: simnet.New(k, simnet.Latency{Min: time.Millisecond, Max: 5 * time.Millisecond})}
}

// add adds the host 10.0.0.N.
func (w *world) add() *simulatedHost {
	h := w.net.AddHost(fmt.Sprint("10.0.0.", len(w.hosts)+1))
	w.hosts = append(w.hosts, h)
	m := &simulatedHost{world: w, host: h, files: map[string]uint64{}}
	m.Stack = socket.NewStack(socket.Config{Host: h, Kernel: w.k, Names: w.names, Paths: m})
	h.Run(m.Stack)
	return m
}

func (w *world) pass(d time.Duration) {
	if err := w.k.Run(w.k.Now().Add(d)); err != nil {
		panic(err)
	}
}

func (w *world) settle() { w.pass(50 * time.Millisecond) }

// simulatedHost is a stack as a system.
type simulatedHost struct {
	*world
	*socket.Stack
	host   *simnet.Host
	files  map[string]uint64
	inodes uint64
}

func (m *simulatedHost) open(f socket.Family, t socket.Type) (handle, syscall.Errno) {
	s, errno := m.Open(f, t)
	return simulated{s}, errno
}

func (m *simulatedHost) pair(t socket.Type) (handle, handle) {
	a, b, _ := m.Pair(t)
	return simulated{a}, simulated{b}
}

func (m *simulatedHost) unlink(path string) { delete(m.files, path) }

func (m *simulatedHost) MakeSocket(path string) (uint64, syscall.Errno) {
	if m.files[path] != 0 {
		return 0, syscall.EEXIST
	}
	m.inodes++
	m.files[path] = m.inodes
	return m.inodes, 0
}

func (m *simulatedHost) FindSocket(path string) (uint64, syscall.Errno) {
	if m.files[path] == 0 {
		return 0, syscall.ENOENT
	}
	return m.files[path], 0
}

type simulated struct{ *socket.Socket }

func (s simulated) accept() (handle, socket.Addr, syscall.Errno) {
	c, from, errno := s.Accept()
	return simulated{c}, from, errno
}
