package judge

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAComputationIsNoFinding(t *testing.T) {
	expects := Run{Expected: func(f outcome.Finding) bool { return f.Rule == runchecks.BusyThread }}
	for name, c := range map[string]struct {
		computed time.Duration
		timed    bool
		run      Run
		end      int
		want     recorded.Ruling
	}{
		"it has ended":        {6 * time.Second, false, Run{}, 60, recorded.Doubted},
		"it polls":            {0, false, Run{}, 60, recorded.Stands},
		"it is long":          {40 * time.Second, false, Run{}, 60, recorded.Stands},
		"it lasts to the end": {6 * time.Second, false, Run{}, 6, recorded.Stands},
		"the test expects it": {6 * time.Second, false, expects, 60, recorded.Stands},

		"a long search":         {100 * time.Second, true, Run{}, 200, recorded.Harmless},
		"a search is cut off":   {0, true, Run{}, 60, recorded.Doubted},
		"its budget never ends": {0, true, Run{}, 200, recorded.Stands},
	} {
		s := newStory().at(4)
		seq := s.fact(history.Fact{Kind: history.Spinning, Client: 1, Guest: &history.Guest{Computed: c.computed, Timed: c.timed}})
		s.now = s.now.Add(time.Duration(c.end-4) * time.Second)
		f := outcome.Finding{Checker: runchecks.BusyThread, Rule: runchecks.BusyThread, Message: "it spins", Evidence: []uint64{seq}}
		assert.Equal(t, c.want, s.ruling(t, c.run, f), name)
	}
}
