package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	samplePeriod                  = 250 * time.Millisecond
	slowestPackages, slowestTests = 10, 30
)

// meter charges the CPU time of each package to its top-level tests. Those that run side by side get equal shares.
type meter struct {
	mu       sync.Mutex
	running  map[string]map[string]bool // by package
	packages map[string]time.Duration
	tests    map[string]time.Duration // by package and name
}

func newMeter() *meter {
	return &meter{running: map[string]map[string]bool{}, packages: map[string]time.Duration{}, tests: map[string]time.Duration{}}
}

// take notes which tests are running.
func (m *meter) take(e event) {
	if e.Action == "output" || strings.Contains(e.Test, "/") {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.running[e.Package] == nil {
		m.running[e.Package] = map[string]bool{}
	}
	switch e.Action {
	case "run", "cont":
		m.running[e.Package][e.Test] = true
	case "pause", "pass", "fail", "skip":
		delete(m.running[e.Package], e.Test)
	}
}

// sample takes the time that a package has used so far. That falls if a process ends without a parent that waits for it.
func (m *meter) sample(pkg string, total time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	spent := max(0, total-m.packages[pkg])
	m.packages[pkg] += spent
	for test := range m.running[pkg] {
		m.tests[pkg+" "+test] += spent / time.Duration(len(m.running[pkg]))
	}
}

// watch samples the test binaries of a go command until stop is called.
func (m *meter) watch(pid int, in module) (stop func()) {
	stopped := make(chan struct{})
	go func() {
		for tick := time.Tick(samplePeriod); ; {
			select {
			case <-tick:
				for dir, binary := range testBinariesOf(pid) {
					m.sample(in.packageAt(dir), binary.cpu())
				}
			case stopped <- struct{}{}:
				return
			}
		}
	}()
	return func() { <-stopped }
}

// print takes the time of the whole go command.
func (m *meter) print(out io.Writer, in module, total time.Duration) {
	printSlowest(out, "packages", in, m.packages, slowestPackages)
	printSlowest(out, "tests", in, m.tests, slowestTests)
	var sampled time.Duration
	for _, cpu := range m.packages {
		sampled += cpu
	}
	fmt.Fprintf(out, "\nCPU s: %.0f in all, of which %.0f were sampled in tests\n", total.Seconds(), sampled.Seconds())
}

// printSlowest leaves out what takes less than a second.
func printSlowest(out io.Writer, what string, in module, times map[string]time.Duration, most int) {
	names := slices.DeleteFunc(slices.Collect(maps.Keys(times)), func(name string) bool { return times[name] < time.Second })
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(times[b], times[a]), cmp.Compare(a, b)) })
	if len(names) > 0 {
		fmt.Fprintf(out, "\nthe slowest %s, in CPU s:\n", what)
	}
	for _, name := range names[:min(most, len(names))] {
		fmt.Fprintf(out, "%7.1f  %s\n", times[name].Seconds(), strings.TrimPrefix(name, in.Path+"/"))
	}
}
