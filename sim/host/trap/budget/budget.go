package budget

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Limits are the most that a run may have at one time, or for output, in all.
type Limits struct {
	Processes, Threads int
	Memory             int64 // bytes, without those that files back
	Files              int64 // bytes that simulated file systems hold
	Output             int64 // bytes
	Lines              int64
}

// Default is several times what a cluster of five JVMs, or of databases with a process for each connection, needs.
var Default = Limits{Processes: 1000, Threads: 5000, Memory: 4 << 30, Files: 1536 << 20, Output: 256 << 20, Lines: 2_000_000}

// Host is a simulated host that has real processes.
type Host interface {
	Tasks() (processes, threads int)
	// Memory counts a page for each process that has it, unless it is to be exact, which is slow.
	Memory(exact bool) int64
	// Exceeds ends the run, for which this host is to blame.
	Exceeds(*Exceeded)
}

// Exceeded is a limit that a run has passed.
type Exceeded struct{ Limit, Remedy string }

func (e *Exceeded) Error() string { return "has taken the run past its limit of " + e.Limit }

// Budget is the account of one run. Its methods report whether the run may go on. If not, they have told the host that has the most.
type Budget struct {
	limits        Limits
	hosts         []Host
	output, lines int64
	files         []func() int64
	unmeasured    int       // bytes that have been written since the files were measured
	full          *Exceeded // nil until they have passed their limit
	nextSample    time.Time
}

// New returns an empty account.
func New(l Limits) *Budget { return &Budget{limits: l} }

// Add counts a host until it is removed.
func (b *Budget) Add(h Host) { b.hosts = append(b.hosts, h) }

// Remove is for a host whose processes are gone.
func (b *Budget) Remove(h Host) {
	b.hosts = slices.DeleteFunc(b.hosts, func(o Host) bool { return o == h })
}

// CheckTasks is called when a host has a new thread or process.
func (b *Budget) CheckTasks() bool {
	processes := func(h Host) int64 { n, _ := h.Tasks(); return int64(n) }
	threads := func(h Host) int64 { _, n := h.Tasks(); return int64(n) }
	switch {
	case b.sum(processes) > int64(b.limits.Processes):
		return b.blame(processes, fmt.Sprint(b.limits.Processes, " processes"), "start fewer, and wait for those that have ended")
	case b.sum(threads) > int64(b.limits.Threads):
		return b.blame(threads, fmt.Sprint(b.limits.Threads, " threads"), "use smaller pools of threads, or fewer hosts")
	}
	return true
}

// Print is called before a host writes to standard output or error.
func (b *Budget) Print(h Host, bytes, lines int) bool {
	const remedy = "lower its log level, or let it log to a file"
	switch b.output, b.lines = b.output+int64(bytes), b.lines+int64(lines); {
	case b.output > b.limits.Output:
		h.Exceeds(&Exceeded{size(b.limits.Output) + " of output", remedy})
	case b.lines > b.limits.Lines:
		h.Exceeds(&Exceeded{fmt.Sprint(b.limits.Lines, " lines of output"), remedy})
	default:
		return true
	}
	return false
}

// fastestGrowth is about the most bytes that a thread gets from the kernel in a millisecond. Only one thread runs at a time.
const fastestGrowth = 8 << 20

// CheckMemory is cheap to call often. It measures when the run could have reached its limit, but at most every 50 ms, and for at
// most a tenth of the time.
func (b *Budget) CheckMemory() bool {
	start := time.Now()
	if start.Before(b.nextSample) {
		return true
	}
	atMost := func(h Host) int64 { return h.Memory(false) }
	exactly := func(h Host) int64 { return h.Memory(true) }
	room := b.limits.Memory - b.sum(atMost)
	safeFor := time.Duration(room/fastestGrowth) * time.Millisecond
	defer func() { b.nextSample = start.Add(max(safeFor, 50*time.Millisecond, 10*time.Since(start))) }()
	if room >= 0 || b.sum(exactly) <= b.limits.Memory {
		return true
	}
	return b.blame(exactly, size(b.limits.Memory)+" of memory", "give the programs smaller heaps and caches, or look for a leak")
}

func (b *Budget) sum(of func(Host) int64) (total int64) {
	for _, h := range b.hosts {
		total += of(h)
	}
	return total
}

func (b *Budget) blame(of func(Host) int64, limit, remedy string) bool {
	slices.MaxFunc(b.hosts, func(x, y Host) int { return cmp.Compare(of(x), of(y)) }).Exceeds(&Exceeded{limit, remedy})
	return false
}

func size(bytes int64) string {
	if bytes%(1<<30) == 0 {
		return fmt.Sprint(bytes>>30, " GiB")
	}
	return fmt.Sprint(bytes>>20, " MiB")
}
