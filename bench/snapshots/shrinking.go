package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// shrinking gives both builds the same faults and operations, because one finding may cost twice as much to shrink as another.
func (b *bench) shrinking(s subject) error {
	plans, err := b.commonFinding(s)
	if err != nil {
		return err
	}
	u, err := b.sideBySide(func(x build) (usage, error) {
		out, err := os.MkdirTemp(b.dir, "shrunk")
		if err != nil {
			return usage{}, err
		}
		return x.onFinding(s.scenario, "shrink", plans[x], "--runs", fmt.Sprint(b.runs), "--out", out)
	})
	if err == nil {
		fmt.Printf("shrink %s: %.1f, then %.1f CPU s (%.2f), in at most %d runs\n",
			s.scenario, u[0].cpu.Seconds(), u[1].cpu.Seconds(), float64(u[1].cpu)/float64(u[0].cpu), b.runs)
	}
	return err
}

// commonFinding returns each build's file of a plan that violates the same rule in both. It is the new build's first finding
// in the first range of seeds where that holds.
func (b *bench) commonFinding(s subject) (map[build]string, error) {
	const mostRanges = 20
	before, after := b.builds[0], b.builds[1]
	for r := range mostRanges {
		u, err := b.untilFinding(after, s, r)
		if err != nil {
			return nil, err
		}
		found, ok := u.finding(s.rule)
		if !ok {
			break
		}
		plans := map[build]string{after: filepath.Join(found.Dir, "plan.json"), before: filepath.Join(found.Dir, "before.json")}
		if err := withoutNewFields(plans[after], plans[before]); err != nil {
			return nil, err
		}
		replay, err := before.onFinding(s.scenario, "replay", plans[before])
		if err != nil || slices.ContainsFunc(replay.all("run"), func(l line) bool { return l.violates(found.Rule) }) {
			return plans, err
		}
	}
	return nil, fmt.Errorf("%s has no finding that both builds show", s.scenario)
}

// withoutNewFields copies a plan, without what a build that has no snapshots would refuse.
func withoutNewFields(from, to string) error {
	var plan map[string]json.RawMessage
	content, err := os.ReadFile(from)
	if err == nil {
		err = json.Unmarshal(content, &plan)
	}
	if err != nil {
		return err
	}
	for _, field := range []string{"root", "lean_jvm", "time_zone"} {
		delete(plan, field)
	}
	if content, err = json.Marshal(plan); err != nil {
		return err
	}
	return os.WriteFile(to, content, 0o666)
}
