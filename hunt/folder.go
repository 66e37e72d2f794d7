package hunt

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
)

// ReproOf is LoadRepro, completed with what the directory of a finding says about its plan. The result stands alone, and
// still shows when the plan has drifted.
func ReproOf(path string) (*Repro, error) {
	r, err := LoadRepro(path)
	if err != nil || r.Signature != "" || r.beside == nil || Edited(r.Plan, r.beside.PlanSum) {
		return r, err
	}
	x := r.beside
	r.Neighbors = originalIn(filepath.Dir(PlanPath(path)))
	r.Rule, r.Class, r.Signature = x.Finding.Rule, x.Finding.Class, x.Finding.Signature
	r.Digest, r.PlanSum, r.Tier, r.Engine, r.Go, r.Zoobreak = x.Digest, x.PlanSum, x.Tier, x.Engine, cmp.Or(x.Go, runtime.Version()), x.Zoobreak
	r.Inputs, r.Settings = x.Inputs.Pack(), x.Settings
	if o := new(outcome.Outcome); readJSON(filepath.Join(filepath.Dir(PlanPath(path)), OutcomeFile), o) == nil {
		r.noteRun(o)
	}
	return r, nil
}

// noteRun keeps what the plan did in the run that showed its finding.
func (r *Repro) noteRun(o *outcome.Outcome) {
	r.Fired, r.Reached = Fired(o), o.Calls > 0 && reached(o, card.Threat(r.Rule))
}

// FileName is the name of the plan in a folder of plans.
func (r *Repro) FileName() string {
	return FileName(fmt.Sprintf("%s-%s-%s.json", r.Plan.Scenario, strings.ToLower(cmp.Or(r.Rule, "plan")), idOf(cmp.Or(r.Signature, sumOf(r.Plan)))))
}

// PlansIn returns the plans of a folder: its JSON files, and the directories of findings. A plan's own path gives that plan.
func PlansIn(folder string) (all []string, err error) {
	isFinding := func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, PlanFile))
		_, err2 := os.Stat(filepath.Join(dir, OutcomeFile))
		return err == nil && err2 == nil
	}
	if info, err := os.Stat(folder); err == nil && !info.IsDir() || isFinding(folder) {
		return []string{folder}, nil
	}
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		name, path := e.Name(), filepath.Join(folder, e.Name())
		switch {
		case strings.HasPrefix(name, ".") || slices.Contains([]string{AcceptedFile, reports.CampaignFile, reports.ProgressFile}, name):
		case strings.EqualFold(filepath.Ext(name), ".json") || PlanPath(path) != path && ownfiles.Exists(PlanPath(path)):
			all = append(all, path)
		}
	}
	return all, err
}

// Classified is what has become of a saved plan. Its run is the one that fails, if any does.
type Classified struct {
	Replayed
	State   State
	Says    string
	Finding outcome.Finding // of a plan that fails or is expected
}
