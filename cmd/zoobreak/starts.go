package main

import (
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// starts says how many runs, those of shrinking included, began from a snapshot, and why the others did not.
func (p *printer) starts(s worker.Starts) {
	if s.Restored+len(s.Afresh) == 0 {
		return
	}
	p.clearProgress()
	printable.Fprintf(p.out, "\nsnapshots: %s skipped the start-up\n", count(s.Restored, "run"))
	if s.Later > 0 {
		printable.Fprintf(p.out, "  %d of them also skipped the clients' warm-up, or what they shared with an earlier run\n", s.Later)
	}
	for _, why := range sorting.Keys(s.Afresh) {
		printable.Fprintf(p.out, "  %s started afresh: %s\n", count(s.Afresh[why], "run"), why)
	}
	if s.Boots > 0 {
		printable.Fprintf(p.out, "  %s began from a snapshot\n", count(s.Boots, "restart"))
	}
	for _, why := range sorting.Keys(s.NoBoot) {
		printable.Fprintf(p.out, "  %s had a restart without one: %s\n", count(s.NoBoot[why], "run"), why)
	}
}
