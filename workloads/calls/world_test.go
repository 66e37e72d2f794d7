package calls_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/machine/cpu"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// A scripted reply may end with one of these, which says what the server does next.
const closes, resets, dies = "<closes>", "<resets>", "<dies>"

const timeout = time.Second

// world has a client, and the servers db1 and db2, which give the replies of one script in turn.
type world struct {
	*calls.Client
	t       *testing.T
	kernel  *kernel.Kernel
	host    calls.Host
	run     *calls.Run
	servers []*server

	script      []string
	requests    []string // each begins with the name of its server
	connections int
	stopped     bool
	result      *calls.Result
}

type server struct {
	*simnet.Host
	w        *world
	name     string
	conn     net.Conn // of the last request
	received string
}

func newWorld(t *testing.T, set *calls.Set, script ...string) *world {
	w := &world{t: t, kernel: kernel.New(), script: script}
	network := simnet.New(w.kernel, simnet.Latency{Min: time.Millisecond, Max: time.Millisecond})
	addresses := []string{"10.0.0.1", "10.0.0.2"}
	for i, address := range addresses {
		s := &server{Host: network.AddHost(address), w: w, name: fmt.Sprint("db", i+1)}
		s.boot()
		w.servers = append(w.servers, s)
	}
	own := network.AddHost("10.0.1.1")
	stack := socket.NewStack(socket.Config{Host: own, Kernel: w.kernel, Incarnation: 1})
	own.Run(stack)
	w.host = calls.Host{
		Address: own.Name(), Instance: 2, Sockets: func() *socket.Stack { return stack }, CPU: cpu.New(w.kernel, own.Name()),
		Names: socket.Names{Groups: socket.RoleGroups(map[string][]string{"db": addresses}), Faults: &socket.NameFaults{}},
	}
	w.run = &calls.Run{Set: set, Kernel: w.kernel, StoppedSince: func(clock.Instant) bool { return w.stopped }}
	w.Client = w.run.NewClient(w.host)
	return w
}

func (s *server) boot() {
	s.Run(s)
	s.Listen(80)
	s.Listen(6379)
}

func (s *server) NetEvent(ev net.Event) {
	switch ev.Kind {
	case net.Accepted:
		s.w.connections++
	case net.Received:
		s.conn, s.received = ev.Conn, s.received+string(ev.Data)
	}
}

// serve takes what has arrived since its last turn for one request.
func (s *server) serve() {
	w := s.w
	if s.received == "" {
		return
	}
	w.requests, s.received = append(w.requests, s.name+" "+s.received), ""
	if len(w.script) == 0 {
		return
	}
	reply := w.script[0]
	w.script = w.script[1:]
	s.Send(s.conn, []byte(strings.NewReplacer(closes, "", resets, "", dies, "").Replace(reply)))
	w.stopped = strings.HasSuffix(reply, dies)
	if strings.HasSuffix(reply, resets) {
		s.Abort(s.conn)
	} else if strings.HasSuffix(reply, closes) || w.stopped {
		s.Close(s.conn)
	}
}

func (w *world) pass(d time.Duration) {
	const turn = 25 * time.Millisecond
	for range d / turn {
		require.NoError(w.t, w.kernel.Run(w.kernel.Now().Add(turn)))
		for _, s := range w.servers {
			s.serve()
		}
	}
}

func callOf(name string) workload.Call {
	return workload.Call{Name: name, Key: "k1", Old: "1001", Value: "1002"}
}

func (w *world) begin(c workload.Call) {
	w.result = nil
	w.Call(c, "db1", func(r calls.Result) {
		require.Nil(w.t, w.result, "a call ends once")
		w.result = &r
	})
}

// end waits for the current call, and returns its outcome in one line.
func (w *world) end() string {
	w.pass(timeout)
	if w.result == nil {
		w.TimeOut(timeout)
	}
	switch r := w.result; {
	case r.Corrupt:
		return fmt.Sprint("corrupt ", r.Reply.All())
	case r.Unreadable:
		return "unreadable: " + r.Err.Error()
	case r.Reply.Refused:
		return "failed: " + r.Err.Error()
	case r.Err != nil:
		return "unknown: " + r.Err.Error()
	case r.Reply.Entries != nil:
		return fmt.Sprint("ok ", r.Reply.Entries)
	case r.Reply.Values != nil:
		return fmt.Sprint("ok ", r.Reply.Values)
	case r.Reply.Offset != 0:
		return fmt.Sprint("ok at ", r.Reply.Offset)
	default:
		return "ok " + cmp.Or(r.Reply.Value, "-")
	}
}

func (w *world) call(name string) string {
	w.begin(callOf(name))
	return w.end()
}

// split takes "KIND CALL" apart.
func split(call string) (workload.Kind, string) {
	kind, name, _ := strings.Cut(call, " ")
	return workload.Kind(kind), name
}
