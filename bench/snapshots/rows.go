package main

import (
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"time"
)

type bench struct {
	builds  [2]build // before and after
	dir     string
	first   int
	ranges  int
	runs    int
	workers int

	findings []float64 // the ratio of each first finding so far
}

var measures = map[string]func(*bench, subject) error{
	"runs": (*bench).speed, "finding": (*bench).firstFinding, "shrink": (*bench).shrinking, "digests": (*bench).digests,
}

func (b *bench) measure(chosen []subject) (err error) {
	if b.builds[0] == "" {
		return errors.New("-before must name a binary of zoobreak")
	}
	if b.dir, err = os.MkdirTemp("", "zoobreak-bench"); err != nil {
		return err
	}
	defer os.RemoveAll(b.dir)
	for _, s := range chosen {
		if err := errors.Join(b.builds[0].warmUp(s.scenario), b.builds[1].warmUp(s.scenario)); err != nil {
			return err
		}
		if err := measures[s.row](b, s); err != nil {
			return err
		}
	}
	if len(b.findings) > 1 {
		fmt.Printf("finding: %.2f, as the geometric mean of %d\n", geometricMean(b.findings), len(b.findings))
	}
	return nil
}

func geometricMean(all []float64) float64 {
	sum := 0.0
	for _, x := range all {
		sum += math.Log(x)
	}
	return math.Exp(sum / float64(len(all)))
}

// speed counts all that a hunt does: its canary, its audits and the replays of its findings. The median run, in real time,
// shows the gain without these.
func (b *bench) speed(s subject) error {
	var perMinute, realTime [2]float64
	var median [2]time.Duration
	both, err := b.sideBySide(func(x build) (usage, error) {
		return x.hunt(until{}, b.dir, s.scenario, b.first, s.seeds, b.workers, "--keep-going")
	})
	if err != nil {
		return err
	}
	for i, u := range both {
		var times []time.Duration
		for _, run := range u.all("run") {
			times, realTime[i] = append(times, time.Duration(run.WallNS)), realTime[i]+float64(run.VirtualNS)/float64(u.cpu)
		}
		if len(times) == 0 {
			return fmt.Errorf("%s has made no run of %s", b.builds[i], s.scenario)
		}
		slices.Sort(times)
		perMinute[i], median[i] = float64(len(times))/u.cpu.Minutes(), times[len(times)/2].Round(time.Millisecond)
	}
	fmt.Printf("runs %s: %.1f, then %.1f a CPU minute (%.2f times); %.1f, then %.1f times real time; the median run takes %v, then %v\n",
		s.scenario, perMinute[0], perMinute[1], perMinute[1]/perMinute[0], realTime[0], realTime[1], median[0], median[1])
	return nil
}

func (b *bench) digests(s subject) error {
	u, err := b.builds[1].run(until{}, "doctor", s.scenario, "--seeds", fmt.Sprintf("%d..%d", b.first, b.first+s.seeds-1))
	for _, l := range u.all("doctor") {
		fmt.Printf("digests %s: %d of %d equal, %d of them restored\n", s.scenario, l.Runs-l.Mismatches, l.Runs, l.Restored)
	}
	return err
}

const (
	// seedsPerRange is more than a hunt can run within huntCap.
	seedsPerRange = 6400
	huntCap       = 3 * time.Minute
)

// untilFinding hunts a range of seeds until the subject's finding. If that has a rule, no other finding ends the hunt.
func (b *bench) untilFinding(x build, s subject, seedRange int) (usage, error) {
	keepGoing := fmt.Sprint("--keep-going=", s.rule != "")
	return x.hunt(until{s.rule, huntCap}, b.dir, s.scenario, b.first+seedRange*seedsPerRange, seedsPerRange, b.workers, keepGoing)
}

// untilConfirmed adds the cost of confirming the finding. A hunt that reaches the cap counts with what it has used.
func (b *bench) untilConfirmed(x build, s subject, seedRange int) (usage, error) {
	u, err := b.untilFinding(x, s, seedRange)
	if found, ok := u.finding(s.rule); err == nil && ok && u.interrupted { // so the hunt has not confirmed it
		var replay usage
		replay, err = x.onFinding(s.scenario, "replay", found.Dir)
		u.cpu += replay.cpu
	}
	return u, err
}

func (b *bench) firstFinding(s subject) error {
	var seconds [2][]float64
	var details [2][]string
	for r := range b.ranges {
		both, err := b.sideBySide(func(x build) (usage, error) { return b.untilConfirmed(x, s, r) })
		if err != nil {
			return err
		}
		for i, u := range both {
			detail := fmt.Sprintf("%.1f s in %d runs", u.cpu.Seconds(), len(u.all("run")))
			if _, ok := u.finding(s.rule); !ok {
				detail += " (none found)"
			}
			seconds[i], details[i] = append(seconds[i], u.cpu.Seconds()), append(details[i], detail)
		}
	}
	before, after := geometricMean(seconds[0]), geometricMean(seconds[1])
	b.findings = append(b.findings, after/before)
	fmt.Printf("finding %s: %.1f, then %.1f CPU s (%.2f); before: %s; after: %s\n",
		s.scenario, before, after, after/before, strings.Join(details[0], ", "), strings.Join(details[1], ", "))
	return nil
}
