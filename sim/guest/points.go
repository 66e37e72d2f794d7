package guest

import (
	"fmt"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// CrashPoints is the world's count of the crash points that a guest reaches: see sim.CrashPoints.
type CrashPoints interface {
	Awaited(event string, now clock.Instant) bool
	Reach(event string, now clock.Instant) (begin func(release func()))
}

// The events, as sim/fault names them.
const (
	diskCall  = "diskcall"
	renamed   = "renamed"
	netWrite  = "netwrite"
	syncPoint = "syncpoint"
	unsynced  = "unsynced"
)

// counting orders the calls of CrashPoints for the race detector. Locking a package variable is no
// synchronization point, so counting neither recurses nor changes the schedule.
var counting sync.Mutex

// heldGoroutine is one that waits at a crash point, or for a slow processor. For the driver.
type heldGoroutine struct {
	event   string
	release chan struct{}
}

// reachPoint counts a crash point, and waits there if a fault is due. It must be called without a lock
// that the driver needs.
func (p *Process) reachPoint(event string) {
	begin := p.countPoint(event)
	if begin == nil {
		return
	}
	stop := stopAtPoint{heldGoroutine{event, make(chan struct{})}, callSite(), begin}
	p.post(0, stop)
	<-stop.release
}

// stopAtPoint is the request of a goroutine that waits at a crash point while a fault fires.
type stopAtPoint struct {
	heldGoroutine
	site  string
	begin func(release func()) // fires the fault
}

func (s stopAtPoint) apply(p *Process) {
	p.held = append(p.held, s.heldGoroutine)
	if p.over() {
		p.releaseHeld(func(heldGoroutine) bool { return true })
		return
	}
	p.machine.Record.Do(record.Output{Line: "zoobreak: crash point " + s.event + s.site, Source: history.FromSimulator})
	s.begin(func() { p.releaseHeld(func(h heldGoroutine) bool { return h == s.heldGoroutine }) })
}

func (p *Process) countPoint(event string) (begin func(release func())) {
	if !Exact || p.spec.Points == nil || p.over() {
		return nil
	}
	now := p.b.now()
	if event == syncPoint && now < p.spec.SyncPointsFrom {
		return nil
	}
	counting.Lock()
	defer counting.Unlock()
	if !p.spec.Points.Awaited(event, now) || event == syncPoint && !calledByProgram() {
		return nil
	}
	return p.spec.Points.Reach(event, now)
}

// releaseHeld lets the chosen goroutines go on, and reports whether there were any. For the driver.
func (p *Process) releaseHeld(chosen func(heldGoroutine) bool) bool {
	before := len(p.held)
	p.held = slices.DeleteFunc(p.held, func(g heldGoroutine) bool {
		if chosen(g) {
			close(g.release)
		}
		return chosen(g)
	})
	return len(p.held) < before
}

// leaveSyncPoints is called before a kill. A goroutine that is held at a synchronization point may own
// a lock that all guests share, so it first runs until it blocks by itself.
func (p *Process) leaveSyncPoints() {
	if p.releaseHeld(func(g heldGoroutine) bool { return g.event == syncPoint }) {
		Incarnation{p}.Resume()
		p.b.quiesce()
	}
}

// calledByProgram reports whether the synchronization point is in the program's own code or its
// libraries. Those in the simulator must not block, and those in the standard library depend on what its
// caches hold from earlier runs.
func calledByProgram() bool { return ofProgram(syncCaller()) }

// syncCaller returns the call that is a synchronization point.
func syncCaller() runtime.Frame {
	var pcs [16]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(1, pcs[:])])
	for inHook := true; ; {
		f, more := frames.Next()
		primitive := strings.HasPrefix(f.Function, "runtime.") || strings.HasPrefix(f.Function, "sync.(*Mutex)") || strings.HasPrefix(f.Function, "sync.(*RWMutex)")
		if inHook = inHook && !primitive; !inHook && !primitive || !more {
			return f
		}
	}
}

// callSite says where the program made the call that is a crash point.
func callSite() string {
	var pcs [48]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(1, pcs[:])])
	for f, more := frames.Next(); more; f, more = frames.Next() {
		if ofProgram(f) && !strings.HasPrefix(f.Function, "golang.org/x/sys/") {
			return fmt.Sprintf(" in %s (%s:%d)", path.Base(f.Function), path.Base(f.File), f.Line)
		}
	}
	return ""
}

// standardSources is the directory of the standard library's files in stack frames; with -trimpath it is empty.
var standardSources = func() string {
	pc := reflect.ValueOf(strings.EqualFold).Pointer()
	file, _ := runtime.FuncForPC(pc).FileLine(pc)
	return strings.TrimSuffix(file, "strings/strings.go")
}()

// ofProgram reports whether a frame is in neither the standard library nor the simulator.
func ofProgram(f runtime.Frame) bool {
	for _, simulator := range []string{"sim/guest.", "sim/exact.", "sim.", "sim/host/guestfs.", "sim/host/machine", "sim/host/internal/", "sim/internal/procfs."} {
		if strings.HasPrefix(f.Function, "github.com/zoobreak/zoobreak/"+simulator) {
			return false
		}
	}
	rest, below := strings.CutPrefix(f.File, standardSources)
	first, _, _ := strings.Cut(rest, "/")
	return !below || standardSources == "" && strings.Contains(first, ".")
}
