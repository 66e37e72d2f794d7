package disktest

import (
	"testing"

	"github.com/zoobreak/zoobreak/disk"
)

// Within calls a story where its disk can be used. A guest's disk exists only on the guest's own goroutines, where no
// subtest can start.
type Within func(t *testing.T, story func(Start, Fill))

// RunWithin is Run and RunFull for such a disk. Crash is called outside, since it needs a world of its own.
func RunWithin(t *testing.T, within Within, crash func(t *testing.T, records int) (int, disk.Disk)) {
	run := func(name string, tell func(*stage, func() func())) {
		t.Run(name, func(t *testing.T) {
			within(t, func(start Start, fill Fill) {
				st := &stage{t: t}
				st.World = start(t, func(d disk.Done) { st.done = append(st.done, d) })
				tell(st, func() func() { return fill(t, st.Disk) })
			})
		})
	}
	for _, s := range stories {
		if s.name == "what was acknowledged survives" {
			t.Run(s.name, func(t *testing.T) { s.tell(&stage{t: t, World: World{Crash: crash}}) })
			continue
		}
		run(s.name, func(st *stage, _ func() func()) { s.tell(st) })
	}
	for _, s := range fullStories {
		run(s.name, s.tell)
	}
}
