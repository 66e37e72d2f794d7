package runner

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/client/record"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/tap"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/proc"
	"github.com/zoobreak/zoobreak/sim/resource"
	"github.com/zoobreak/zoobreak/workloads"
)

// Programs says what the built-in clients of ZooKeeper run, and how they are set.
type Programs struct {
	Program *workloads.Program
	Policy  string
	Servers []net.Addr
	Session time.Duration
	Marks   *invariant.Marks
	// WatchBytes returns how much of its watches a client sets again in one packet.
	WatchBytes func() int
	// Detailed records deadlines and failures, and Frames the packets too. Such clients accept read-only servers if ReadOnly is set.
	Detailed, Frames, ReadOnly bool
}

// programs is the clients of a world that run a program, each a process on a machine: faults
// reach program and session alike.
type programs struct {
	*Programs
	w     *world
	lives []*life         // the last one of each client; nil: it has had none
	began []clock.Instant // when each client last took up an operation
	conns []int           // how many connections each client has opened, if its packets are recorded
	panic *client.PanicError
}

// life is one life of a client: a program of coroutines, and its sessions.
type life struct {
	*native.Hub
	rt   *proc.Runtime
	book *record.Book
	main client.Task
	// process is nil until main has started.
	process *workloads.Process
}

// DiskDone implements sim.Server.
func (*life) DiskDone(clock.Now, disk.Done) {
	panic("runner: a program has submitted nothing to a disk")
}

// Stop implements sim.Stopper.
func (l *life) Stop() { l.rt.Kill() }

// boot starts each life of a client with what no life before it has begun, and with randomness
// of its own: what a program names by chance it must not name again.
func (ps *programs) boot(id int) sim.Boot {
	agenda, lives, processes := workloads.NewAgenda(ps.w.plan.OpsOf(id)), uint64(0), 0
	agenda.Began = func() { ps.began[id-1] = ps.w.now() }
	return func(env sim.Env, _ clock.Now) (sim.Server, error) {
		lives++
		if before := ps.lives[id-1]; before != nil {
			processes = before.book.Last()
		}
		key := ps.w.plan.Key.Of("program").Int(uint64(id)).Int(lives)
		l := &life{Hub: native.NewHub(env.Net, env.Alarm), book: record.NewBook(ps.w.log, id, processes)}
		l.book.Detailed = ps.Detailed
		l.rt = proc.New(ps.w.sim.Kernel, proc.Config{
			Name: history.ClientName(id), Random: key.Of("program"), Machine: env.Time,
			Failed: func(err error) { ps.failed(err, env.Halted) },
		})
		ps.lives[id-1] = l
		l.main = l.rt.Spawn("main", func() {
			p := workloads.NewProcess(l.rt, id, ps.w.log, l.Hub, agenda, ps.opener(l, id, key), l.book.Line)
			l.process = p
			p.Counters, p.Detailed = ps.counters(l, id, lives), ps.Detailed
			p.Calendar = func() time.Time { return time.Unix(0, int64(env.Time.Now().Wall)) }
			ps.Program.Run(p)
			if !l.rt.Stopped() {
				ps.w.log.Fact(history.Fact{At: ps.w.now(), Client: id, Kind: history.ClientDone})
			}
		})
		return l, nil
	}
}

// counters are those outside the service, if the world has them.
func (ps *programs) counters(l *life, id int, lives uint64) (c *workloads.Counters) {
	if !ps.w.scenario.Outside {
		return nil
	}
	cfg := workloads.CountersConfig{At: net.MakeAddr(resourceHost, resource.Port), Client: id, Life: lives, Log: ps.w.log, Began: ps.w.accesses.began}
	l.Add(func(n net.Network, alarm clock.Alarm) native.Member {
		c = workloads.NewCounters(l.rt, cfg, n, alarm)
		return c
	})
	return c
}

// opener returns what opens clients of the service on a machine.
func (ps *programs) opener(l *life, id int, key rng.Key) func() client.Client {
	policy, _ := client.ParsePolicy(ps.Policy)
	opened := uint64(0)
	return func() (c client.Client) {
		opened++
		l.Add(func(n net.Network, alarm clock.Alarm) native.Member {
			cfg := native.Config{
				Servers: slices.Clone(ps.Servers), Random: key.Of("client").Int(opened), Timeout: ps.Session,
				Policy: policy, WatchBytes: ps.WatchBytes(), Marks: ps.Marks,
				Tap:      func() native.Tap { return tap.New(ps.w.log, id) },
				Violated: func(what string) { invariant.That(false, "servers speak the protocol: %s", what) },
			}
			if ps.Frames {
				recorder := newFrameRecorder(n, ps.w.log, id, cfg.Servers, &ps.conns[id-1], l.rt.Now)
				n, cfg.Tap, cfg.ReadOnly = recorder, recorder.Tap, ps.ReadOnly
			}
			native := native.NewClient(l.rt, cfg, n, alarm)
			c = record.New(native, l.book)
			if recorder, ok := n.(*frameRecorder); ok {
				return recorder.Watch(native)
			}
			return native
		})
		return c
	}
}

// failed ends the process of a program that panicked, as a panic does.
func (ps *programs) failed(err error, halted func(string)) {
	if ps.panic == nil {
		errors.As(err, &ps.panic)
	}
	halted(err.Error())
}

// stop ends all programs.
func (ps *programs) stop() {
	for _, l := range ps.lives {
		if l != nil {
			l.rt.Kill()
		}
	}
}

// observe records the first panic, and the programs that have not ended. It must be called before stop.
func (ps *programs) observe(end *history.End) {
	if ps.panic != nil {
		end.Panic = ps.panic.Error()
	}
	for i, l := range ps.lives {
		if l == nil || l.main.Done() {
			continue
		}
		u := history.Unfinished{Client: i + 1, Since: ps.began[i], Down: l.rt.Stopped()}
		u.Idle = !u.Down && l.process != nil && l.process.Idle()
		for _, w := range l.rt.Waiting() {
			if !strings.HasSuffix(w.Who, "/record session") {
				u.Waits = append(u.Waits, fmt.Sprintf("%s waits for %s since %s", w.Who, w.For, w.Since))
			}
		}
		end.Unfinished = append(end.Unfinished, u)
	}
}
