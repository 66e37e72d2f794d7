package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/progress"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// longWait is the time after which a hunt explains what it spends its time on.
const longWait = 10 * time.Second

// searchStatus describes the search of a hunt at any moment, also in the middle of a seed.
type searchStatus struct {
	config  hunt.Config
	setting string // that limits the hunt's time
	began   time.Time

	mu              sync.Mutex
	seeds, findings int
	estimate        string
	hasArchives     bool
	toldUnshared    bool
}

func newSearchStatus(c hunt.Config, f framework) *searchStatus {
	setting := map[framework]string{"": "--for", "junit": "-Dzoobreak.for", "pytest": "--zoobreak-for"}[f]
	return &searchStatus{config: c, setting: setting, began: time.Now()}
}

// update is called after each seed. The estimate leaves out the first run, which has costs that no other repeats.
func (s *searchStatus) update(summary hunt.Summary) (estimate string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.seeds, s.findings = summary.Runs, summary.Findings
	if c := s.config; s.findings > 0 && !c.KeepGoing { // it may leave out most seeds, or all
		s.estimate = ""
	} else if c.For == 0 {
		if a := c.Pool.Lab.Activity(); a.Runs > c.Pool.Size() {
			s.estimate = progress.Estimate(int(c.Weighed(uint64(s.seeds))), c.Weighed(c.Runs()), time.Since(a.FirstEnded), s.setting)
		}
	}
	return s.estimate
}

func (s *searchStatus) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, seeds := s.config, count(s.seeds, "seed")
	if c.For == 0 {
		seeds = fmt.Sprintf("%d of %d seeds", s.seeds, c.Runs())
	}
	a := c.Pool.Lab.Activity()
	lacksArchives := func(x *scenarios.Scenario) bool { return len(x.Commands()) > 0 && scenarios.LacksArchives(x) }
	s.hasArchives = s.hasArchives || a.Runs > 0 || !slices.ContainsFunc(c.Scenarios, lacksArchives)
	switch {
	case !s.hasArchives:
		return seeds + "; preparing a class-data archive, which speeds up this hunt and later ones"
	case a.Runs == 0:
		return seeds + "; the first run is under way"
	case a.Audits > 0:
		return seeds + "; repeating a run in a new process, to check that it is deterministic" + s.estimate
	}
	return fmt.Sprintf("%s, %s, %s%s", seeds, count(a.Runs, "run"), count(s.findings, "finding"), s.estimate)
}

// takeUnshared says once why a slow hunt repeats its start-up. Otherwise it returns "".
func (s *searchStatus) takeUnshared() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.toldUnshared || time.Since(s.began) < longWait {
		return ""
	}
	why := s.config.Pool.Lab.Activity().Unshared()
	s.toldUnshared = why != ""
	return why
}

// sighting describes a finding that has not been shrunk. Dir has its report, or is empty.
func sighting(f hunt.Found, dir string) string {
	shown := reports.Finding{Outcome: f.Outcome, Record: reports.Record{Finding: f.Finding}}
	text := fmt.Sprintf("seed %v fails", f.Seed)
	if frames := framesOf(shown); len(frames) > 0 {
		text += fmt.Sprintf(" at %s:%d", frames[0].File, frames[0].Number)
	}
	text += ": " + shown.Heading()
	if dir != "" {
		text += "; its report so far is " + filepath.Join(dir, hunt.PageFile)
	}
	return text
}

// atGrowingIntervals calls show on a goroutine of its own. Stop returns after the last call, and may be called again.
func atGrowingIntervals(step time.Duration, show func()) (stop func()) {
	done := make(chan struct{})
	var showing sync.WaitGroup
	showing.Go(func() {
		for pause := step; ; pause = min(pause+step, time.Minute) {
			select {
			case <-done:
				return
			case <-time.After(pause):
				show()
			}
		}
	})
	return sync.OnceFunc(func() {
		close(done)
		showing.Wait()
	})
}
