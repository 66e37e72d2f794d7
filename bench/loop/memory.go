package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// watchMemory samples all descendants of this process until the returned function is called, which gives their peak in MiB.
// That is 0 without Linux's /proc, or for a command that ends before the first sample.
func watchMemory() (stop func() int) {
	result := make(chan int)
	go func() {
		tick, peak := time.Tick(time.Second), 0
		for {
			select {
			case <-tick:
				peak = max(peak, memoryBelow("self")>>10)
			case result <- peak:
				return
			}
		}
	}()
	return func() int { return <-result }
}

// memoryBelow counts each shared page once, because the copies of a snapshot share most of theirs. A process that has just
// ended counts as nothing.
func memoryBelow(pid string) (kibibytes int) {
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children") // the pattern is valid
	for _, list := range lists {
		children, _ := os.ReadFile(list)
		for child := range strings.FieldsSeq(string(children)) {
			sizes, _ := os.ReadFile("/proc/" + child + "/smaps_rollup")
			_, rest, _ := strings.Cut(string(sizes), "\nPss:")
			var own int
			_, _ = fmt.Sscan(rest, &own)
			kibibytes += own + memoryBelow(child)
		}
	}
	return kibibytes
}
