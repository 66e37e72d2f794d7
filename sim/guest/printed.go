package guest

import (
	"slices"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// printed is one write of a guest to standard output or error, in a list that begins with the latest.
type printed struct {
	record.Printed
	process *Process
	earlier *printed
	//lint:ignore U1000 only tier B adds to the list
	length int // of the list from here on
}

// printedLines are the writes that the driver has not recorded yet. They bypass the inbox, whose mutex is a preemption
// point: a guest must not be paused or killed while it holds the lock of os.Stderr, which all guests share.
type printedLines struct{ latest atomic.Pointer[printed] }

// recordPrinted moves them to the history.
func (b *Bubble) recordPrinted() {
	if b.printed.latest.Load() == nil {
		return
	}
	var all []*printed
	for w := b.printed.latest.Swap(nil); w != nil; w = w.earlier {
		all = append(all, w)
	}
	for _, w := range slices.Backward(all) {
		w.process.machine.Record.Do(w.Printed)
	}
}
