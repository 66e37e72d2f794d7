package main

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/spec"
)

// plansOf lists the plans of a folder that a scenario must run, and gives a note about those that it leaves out.
//
// Scenarios may share a folder. But the plans of a scenario that was renamed must not stop running unnoticed. So a plan is
// left out only if its scenario is known to exist, or if this scenario has plans here too.
func (f *plansFlags) plansOf(s *scenarios.Scenario, folder string, note func(reports.Warning)) ([]string, error) {
	files, err := hunt.PlansIn(folder)
	if errors.Is(err, fs.ErrNotExist) && isProposedFolder(folder) {
		note(regression.Warning(warnings.PlanUntested, folder, "%s does not exist yet; a finding's \"%s\" command creates it", folder, toKeep))
		return nil, nil
	}
	if err != nil {
		return nil, usage("%v", err)
	}
	if slices.Equal(files, []string{folder}) { // a plan that is named is never left out
		return files, nil
	}
	plans := map[string][]string{} // by scenario
	for _, file := range files {
		if r, err := hunt.ReproOf(file); err == nil {
			owner := f.ownerOf(r.Plan, s)
			plans[owner] = append(plans[owner], file)
		}
	}
	for _, other := range sorting.Keys(plans) {
		if other != s.Name && (len(plans[s.Name]) > 0 || f.scenarioExists(other)) {
			note(regression.Warning(warnings.PlanUntested, other, "not run: %s of the scenario %s in %s", count(len(plans[other]), "plan"), other, folder))
			files = slices.DeleteFunc(files, func(file string) bool { return slices.Contains(plans[other], file) })
		}
	}
	for _, w := range regression.Strays(folder) {
		note(w)
	}
	return files, nil
}

// ownerOf returns the name of a plan's scenario. Nothing says which file a plan with a shared name came from, so each file that
// had the name runs it, unless the plan is too new for that and a file has the name today.
func (f *plansFlags) ownerOf(p *scenarios.Plan, s *scenarios.Scenario) string {
	const lastWithSharedNames = 13
	if p.Scenario != s.Name && scenarios.Owns(s, p.Scenario) && (p.Engine <= lastWithSharedNames || !f.scenarioExists(p.Scenario)) {
		return s.Name
	}
	return p.Scenario
}

// isProposedFolder reports whether a folder is, or is below, the one in which reports propose to keep plans. It is missing until
// the first plan is kept. Any other missing folder is more likely misspelled.
func isProposedFolder(folder string) bool {
	folder = filepath.Clean(folder)
	return folder == filepath.Clean(cmp.Or(os.Getenv(plansEnv), defaultPlans)) ||
		filepath.Ext(folder) != ".json" && slices.Contains(strings.Split(filepath.ToSlash(folder), "/"), defaultPlans)
}

// scenarioExists looks for a scenario's file in the working directory, and beside the file that follows "--".
func (f *plansFlags) scenarioExists(name string) bool {
	dirs := []string{"."}
	if isScenarioFile(f.words[0]) {
		dirs = slices.Compact(append(dirs, filepath.Dir(f.words[0])))
	}
	for _, dir := range dirs {
		entries, _ := os.ReadDir(dir) // a directory that cannot be listed shows no scenario
		for _, e := range entries {
			if isScenarioFile(e.Name()) && spec.DeclaredName(filepath.Join(dir, e.Name())) == name {
				return true
			}
		}
	}
	return false
}
