package runner

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// writers is the background writer: built-in clients that no fault selects, so the history has them as the probe client. It uses two
// sessions at a time. Their changes can follow each other more closely than a watcher's requests do, and those of one cannot.
type writers struct {
	w       *world
	key     rng.Key
	hosts   int // used so far
	started []*sim.Process
	stopped bool // by a quiet end, for good
}

const (
	writerSessions = 2
	writerNetwork  = "10.0.7." // the beginning of its hosts' names
)

// stop ends the changes that are scheduled.
func (ws *writers) stop() {
	ws.stopped = true
	for _, p := range ws.started {
		p.Kill()
	}
}

// start creates the nodes, waits until they exist, and schedules changes for the time with faults. In half of the runs these end
// early, so that the last one may fall into an outage.
func (ws *writers) start() error {
	w := ws.w
	if len(w.scenario.GuestChecks.Writes) == 0 {
		return nil
	}
	now, until := w.now(), w.sim.ArmedAt().Add(w.plan.Duration)
	if k := ws.key.Of("end"); k.Below(2) == 0 {
		until = clock.Instant(k.Of("at").Below(uint64(until)))
	}
	var bursts []clock.Instant
	for at := now.Add(200 * time.Millisecond); at < until; {
		bursts = append(bursts, at)
		at = at.Add(time.Duration(50+ws.key.Of("pause").Int(uint64(len(bursts))).Below(700)) * time.Millisecond)
	}
	ws.run(ws.thinOut(bursts))
	for range 50 {
		if err := w.pass(10 * time.Millisecond); err != nil || ws.created() {
			return err
		}
	}
	return nil
}

// thinOut removes the bursts before the clients are warm, and most of those in the plan's lull.
func (ws *writers) thinOut(bursts []clock.Instant) (kept []clock.Instant) {
	const oneIn = 10
	p := ws.w.plan
	for i, instant := range bursts {
		at := clock.Span(instant.Sub(ws.w.sim.ArmedAt()))
		isEarly, inLull := p.Root != nil && at < p.Root.Warm, p.Lull.From < at && at < p.Lull.Until
		if !isEarly && (!inLull || i%oneIn == 0) {
			kept = append(kept, instant)
		}
	}
	return kept
}

// created reports whether the last of the nodes exists on a server.
func (ws *writers) created() bool {
	all := ws.w.scenario.GuestChecks.Writes
	return slices.ContainsFunc(ws.w.log.Ops, func(op history.Op) bool { return op.Path == all[len(all)-1].Path && op.Status != history.Pending })
}

// createMissing creates the nodes again if a fault of the servers defeated the first attempt. Programs may rely on them.
func (ws *writers) createMissing() {
	missing := func(target resolved.Write) bool {
		return !slices.ContainsFunc(ws.w.log.Ops, func(op history.Op) bool {
			return op.Client == runchecks.ProbeClient && op.Path == target.Path && (op.Status == history.OK || op.Code == wire.NodeExists)
		})
	}
	if slices.ContainsFunc(ws.w.scenario.GuestChecks.Writes, missing) {
		ws.run(nil)
	}
}

// lastBurst changes each node once more.
func (ws *writers) lastBurst() {
	ws.run([]clock.Instant{ws.w.now().Add(200 * time.Millisecond)})
}

// run starts new sessions that make a burst of changes at each of the instants.
func (ws *writers) run(bursts []clock.Instant) {
	w := ws.w
	for range writerSessions {
		ws.hosts++
		var ops []workloads.Op
		for _, target := range w.scenario.GuestChecks.Writes {
			ops = append(ops, creates(target, w.now(), w.plan.Rules.ParentsHaveData)...)
			for i, at := range bursts {
				ops = append(ops, burst(target, ws.key.Of(string(target.Path)).Int(uint64(ws.hosts)).Int(uint64(i)), at, fmt.Sprintf("%d.%d", ws.hosts, i))...)
			}
		}
		sorting.Stable(ops, func(a, b workloads.Op) int { return cmp.Compare(a.At, b.At) })
		boot := w.service.Client(runchecks.ProbeClient, ops)
		p := w.sim.AddProcess(fmt.Sprint(writerNetwork, ws.hosts), boot)
		ws.started = append(ws.started, p)
		mustStart(p)
	}
}

// creates returns the operations that create the node and those above it. Libraries take only a node without data for a folder.
func creates(t resolved.Write, at clock.Instant, parentsHaveData bool) (ops []workloads.Op) {
	for p := t.Path; p != "/" && p != ""; p = p.Parent() {
		op := workloads.Op{At: clock.Span(at), Do: "create", Path: p}
		if parentsHaveData || p == t.Path && !t.Children {
			op.Value = "0"
		}
		ops = slices.Insert(ops, 0, op)
	}
	return ops
}

// writtenChildren is how many names the writer uses for the children of a node.
const writtenChildren = 4

// burst returns one or two changes within a few milliseconds. Each writes data that no other does.
func burst(t resolved.Write, key rng.Key, at clock.Instant, label string) (ops []workloads.Op) {
	for i := range 1 + key.Of("length").Below(2) {
		k := key.Int(i)
		op := workloads.Op{At: clock.Span(at.Add(time.Duration(k.Of("delay").Below(uint64(4 * time.Millisecond))))), Do: "set", Path: t.Path, Value: fmt.Sprintf("%s.%d", label, i)}
		if t.Children {
			op.Do = []string{"create", "create", "delete", "delete", "set"}[k.Of("verb").Below(5)]
			op.Path = wire.Path(path.Join(string(t.Path), fmt.Sprint("child-", k.Of("child").Below(writtenChildren))))
		}
		ops = append(ops, op)
	}
	return ops
}
