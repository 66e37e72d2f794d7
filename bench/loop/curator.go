package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
)

// curatorMistakes are those of bench/curator that do harm.
var curatorMistakes = []string{
	"BLIND_COUNTER", "FINISH_TAKEN_JOB", "MOVE_IN_TWO_STEPS", "PERIODIC_TASK_DIES", "RECLAIM_ONLY_SEEN", "REGISTER_ONCE",
	"RESIGN_FOR_GOOD", "SUBMIT_WITHOUT_RECEIPT", "WAKEUP_LOST", "WATCH_AFTER_WORK", "WRITE_WITHOUT_EPOCH",
}

// curatorCases find and shrink each mistake. A checkout has one project and one cache for all, as a developer would.
func curatorCases(before *checkout) (cases []benchCase) {
	projects := map[*checkout]*javaProject{}
	for _, mistake := range curatorMistakes {
		cases = append(cases, benchCase{mistake, func(c *checkout) (sample, error) {
			if projects[c] == nil {
				p, err := newCuratorProject(c, before)
				if err != nil {
					return sample{}, err
				}
				projects[c] = p
			}
			return findInCurator(projects[c], mistake)
		}})
	}
	return cases
}

// newCuratorProject adds the older checkout's service to the tutorial's project, which has the same libraries.
func newCuratorProject(c, before *checkout) (*javaProject, error) {
	p, err := newJavaProject(c)
	if err != nil {
		return nil, err
	}
	sources, err := p.addSources(filepath.Join(before.source, "bench", "curator"))
	if err != nil {
		return nil, err
	}
	return p, p.compile("classes", sources...)
}

func findInCurator(p *javaProject, mistake string) (sample, error) {
	plans, out := filepath.Join(p.dir, "zoobreak-plans"), filepath.Join(p.dir, "zoobreak-out")
	if err := cmp.Or(os.RemoveAll(plans), os.RemoveAll(out)); err != nil { // the plan of one mistake must not find the next
		return sample{}, err
	}
	s, err := p.testClass("jobs.JobsTest", anyExit, "-Dmistake="+mistake)
	if err != nil || s.Exit == 0 {
		return s, err
	}
	kept, _ := filepath.Glob(filepath.Join(plans, "*", "*", "*.json")) // the pattern is valid
	if len(kept) == 0 {
		return s, fmt.Errorf("the test has failed without keeping a plan:\n%s", s.output)
	}
	saved, err := readJSON(kept[0], savedPlan{})
	s.Plan = &size{Faults: len(saved.Plan.Faults), Clients: saved.Plan.Clients - len(saved.Plan.Idle)}
	return s, err
}

// savedPlan has the fields of such a file that give its size.
type savedPlan struct {
	Plan struct {
		Faults  []struct{} `json:"faults"`
		Clients int        `json:"clients"`
		Idle    []int      `json:"idle"`
	} `json:"plan"`
}
