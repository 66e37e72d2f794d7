package main

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"
)

// sideBySide measures both builds at once, and the faster one again until the slower has finished. So both see the same machine,
// whose speed may drift by a quarter within a minute. Each usage has the mean processor time of its repetitions.
func (b *bench) sideBySide(measure func(build) (usage, error)) (all [2]usage, err error) {
	var errs [2]error
	var finished atomic.Int32
	var both sync.WaitGroup
	for i, x := range b.builds {
		both.Go(func() {
			all[i], errs[i] = measure(x)
			total, times := all[i].cpu, time.Duration(1)
			for finished.Add(1); finished.Load() < 2 && errs[i] == nil; times++ {
				var again usage
				again, errs[i] = measure(x)
				total += again.cpu
			}
			all[i].cpu = total / times
		})
	}
	both.Wait()
	return all, errors.Join(errs[:]...)
}
