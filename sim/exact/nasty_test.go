//go:build zoobreak_exact

package exact_test

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// nasty is a program that leaves everything to chance that Go does: which of several
// goroutines goes on, in which order a map is read, which ready case a select takes, which timer of
// one instant fires first, who gets a mutex. What it says hangs on all of it.
func nasty(p *guest.Process) {
	n := &work{p: p, seen: map[string]int{}}
	var all sync.WaitGroup
	for i := range 4 {
		all.Go(func() { n.worker(i) })
	}
	for _, w := range []func(){n.timers, n.garbage, n.coroutines} {
		all.Go(w)
	}
	all.Wait()
	p.Acquired(0) // something to judge
	p.Counter("db").Write(int64(len(n.seen)))
	p.Released()
}

// everybodys is a mutex that is also used outside of the bubble, as those of the standard library are.
var everybodys sync.Mutex

// bother uses it, until it is stopped.
func bother() (stop func()) {
	var stopped atomic.Bool
	var ended sync.WaitGroup
	ended.Go(func() {
		for !stopped.Load() {
			everybodys.Lock()
			for start := time.Now(); time.Since(start) < 20*time.Microsecond; {
			}
			everybodys.Unlock()
			time.Sleep(50 * time.Microsecond)
		}
	})
	return func() {
		stopped.Store(true)
		ended.Wait()
	}
}

type work struct {
	p    *guest.Process
	mu   sync.Mutex
	seen map[string]int
}

// worker ticks at the same instants as the others, and holds the mutex while it waits.
func (w *work) worker(i int) {
	a, b := make(chan int, 4), make(chan int, 4)
	for range time.Tick(10 * time.Millisecond) {
		if w.p.Elapsed() > 2*time.Second || !w.p.Running() {
			return
		}
		a <- i
		b <- i
		took := "a"
		select {
		case <-a:
			<-b
		case <-b:
			took = "b"
			<-a
		}
		w.mu.Lock()
		w.seen[fmt.Sprint(took, i, rand.IntN(5))]++
		if rand.IntN(8) == 0 {
			time.Sleep(time.Duration(rand.IntN(3)) * time.Millisecond) // others wait for the mutex
		}
		w.say()
		w.mu.Unlock()
		everybodys.Lock()
		everybodys.Unlock()
		runtime.Gosched()
	}
}

// say tells the first things that are read from the map.
func (w *work) say() {
	line, n := "", 0
	for name, count := range w.seen {
		line += fmt.Sprint(name, "=", count, " ")
		if n++; n == 3 {
			break
		}
	}
	w.p.Printf("%s", line)
}

// timers all fire at one instant, and start goroutines that write down who they are.
func (w *work) timers() {
	for range 50 {
		var done sync.WaitGroup
		var order []int
		for i := range 6 {
			done.Add(1)
			time.AfterFunc(7*time.Millisecond, func() {
				defer done.Done()
				w.mu.Lock()
				order = append(order, i)
				w.mu.Unlock()
			})
		}
		done.Wait()
		w.p.Printf("timers %v", order)
	}
}

// garbage keeps the collector busy, which has everybody's help, and interrupts all.
func (w *work) garbage() {
	pool := sync.Pool{New: func() any { return new([4096]byte) }}
	var keep [64]any
	for i := range 400 {
		x := pool.Get()
		keep[i%len(keep)] = make([]*int, 10_000)
		pool.Put(x)
		if i%100 == 99 {
			runtime.GC()
		}
		time.Sleep(time.Millisecond)
	}
}

// coroutines pass the turn without asking anybody.
func (w *work) coroutines() {
	next, stop := iter.Pull(func(yield func(int) bool) {
		for yield(rand.IntN(100)) {
			time.Sleep(time.Millisecond)
		}
	})
	defer stop()
	sum := 0
	for range 100 {
		n, _ := next()
		sum = sum*31 + n
	}
	w.p.Printf("coroutines %d", sum)
}
