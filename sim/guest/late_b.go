//go:build zoobreak_exact

package guest

import (
	"path"
	"regexp"
	"runtime"
	"strings"

	stored "github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/delays"
)

func (p *Process) delays() *delays.Host { return p.spec.Delays }

// reachSyncPoint is called before a goroutine locks a mutex or uses a channel.
func (p *Process) reachSyncPoint() {
	if p.spec.Supervisor != nil {
		p.reachPoint(syncPoint)
	}
	if late := p.countVisit(); late != nil {
		p.post(0, late)
		<-late.release
	}
}

// countVisit returns nil unless the fault slowthread delays the goroutine.
func (p *Process) countVisit() *lateGoroutine {
	host := p.delays()
	if host == nil || p.over() {
		return nil
	}
	counting.Lock()
	defer counting.Unlock()
	site, now := currentSyncSite(), p.b.now()
	if site.Weight == 0 || !host.Counts(now) {
		return nil
	}
	d, _ := host.Reach(site.Point, now)
	if d.For == 0 {
		host.Passes(site.Point, now, func() stored.Thread { return site.thread })
		return nil
	}
	return &lateGoroutine{heldGoroutine{syncPoint, make(chan struct{})}, p, d, site.thread}
}

// syncSite is a synchronization point. It has no weight unless it is the program's.
type syncSite struct {
	delays.Point
	thread stored.Thread
}

// syncSites spares looking up the frames of each visit. Its keys reach from the hook to the program. Counting guards it.
var syncSites = map[[6]uintptr]syncSite{}

func currentSyncSite() syncSite {
	const ours = 4 // Callers, this function, countVisit and reachSyncPoint
	var key [6]uintptr
	runtime.Callers(ours, key[:])
	site, known := syncSites[key]
	if !known {
		site = newSyncSite(syncCaller())
		syncSites[key] = site
	}
	return site
}

// closureNumbers matches what an edit can change in the name of a closure: "f.func1.2", or "f.1" where f is inlined into a closure.
var closureNumbers = regexp.MustCompile(`\.func.*|(\.\d+)+$`)

func newSyncSite(f runtime.Frame) syncSite {
	if !ofProgram(f) {
		return syncSite{}
	}
	function := closureNumbers.ReplaceAllString(path.Base(f.Function), "")
	point := delays.Point{Name: delays.Name(function, stored.Synchronizes, ""), Weight: delays.OfUser, Own: true}
	if strings.Contains(f.File, "@v") || strings.Contains(f.File, "/vendor/") { // another module
		point.Weight, point.Own = delays.OfClient, false
	}
	line := stored.Line{File: path.Base(f.File), Number: f.Line, Function: function}
	return syncSite{point, stored.Thread{Action: stored.Synchronizes, Lines: []stored.Line{line}}}
}

// lateGoroutine is the request of a goroutine that is delayed, and the kernel's actor that ends the delay.
type lateGoroutine struct {
	heldGoroutine
	process *Process
	delay   delays.Delay
	thread  stored.Thread
}

func (l *lateGoroutine) apply(p *Process) {
	if p.over() {
		close(l.release)
		return
	}
	k := p.b.k
	p.held = append(p.held, l.heldGoroutine)
	p.delays().Begin(l.delay, l.thread, k.Now())
	k.At(k.Now().Add(l.delay.For), k.Register("slow goroutine of "+p.spec.Name, l), 0, 0)
}

// Fire implements kernel.Handler.
func (l *lateGoroutine) Fire(int32, uint64) {
	l.process.releaseHeld(func(h heldGoroutine) bool { return h == l.heldGoroutine })
}
