package worker

import (
	"fmt"
	"os"
	"runtime"
	"runtime/metrics"
	"strings"
	"time"
)

// exitRunaway is the exit code of a worker that has ended a run for exceeding its limits.
const exitRunaway = 71

// runawayHeap is several times what the collector aims to stay below. A loop that appends gets there in seconds.
const runawayHeap = 3 << 30

// limitRun ends the process if it uses that much processor time, or its heap runs away, before stop is called.
// Unlike a timeout, this does not depend on the load of the machine.
func limitRun(limit time.Duration) (stop func()) {
	start, tick, stopped := cpuTime(), time.NewTicker(250*time.Millisecond), make(chan struct{})
	go func() {
		defer tick.Stop()
		heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
		for {
			select {
			case <-stopped:
				return
			case <-tick.C:
			}
			if metrics.Read(heap); cpuTime()-start > limit || heap[0].Value.Uint64() > runawayHeap {
				exitWithStack(fmt.Sprintf("it had used %v of processor time or %d GiB of memory", limit, runawayHeap>>30))
			}
		}
	}()
	return func() { close(stopped) }
}

// exitWithStack prints the stack of the goroutine that was preempted, and then the reason as the last line.
func exitWithStack(why string) {
	stacks := make([]byte, 1<<20)
	for stack := range strings.SplitSeq(string(stacks[:runtime.Stack(stacks, true)]), "\n\n") {
		if header, _, _ := strings.Cut(stack, "\n"); strings.Contains(header, "[runnable") && culprit(stack) != "" {
			fmt.Fprintln(os.Stderr, stack)
			break
		}
	}
	fmt.Fprintln(os.Stderr, why)
	os.Exit(exitRunaway)
}

// culprit returns the function, file and line at the top of the first stack in a traceback, without the runtime's frames.
// If a panic was raised again, it is that of the original panic.
func culprit(traceback string) (place string) {
	_, stack, _ := strings.Cut("\n"+traceback, "\ngoroutine ")
	stack, _, _ = strings.Cut(stack, "\n\n")
	lines := strings.Split(stack, "\n")
	for i := 1; i+1 < len(lines) && strings.HasPrefix(lines[i+1], "\t"); i += 2 {
		function := lines[i][:max(strings.LastIndex(lines[i], "("), 0)]
		file, _, _ := strings.Cut(strings.TrimSpace(lines[i+1]), " +0x")
		switch {
		case function == "panic":
			place = ""
		case place == "" && function != "" && !strings.HasPrefix(function, "runtime.") && !strings.HasPrefix(function, "internal/"):
			place = fmt.Sprintf("%s (%s)", function[strings.LastIndex(function, "/")+1:], file[strings.LastIndex(file, "/")+1:])
		}
	}
	return place
}
