package main

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
)

// combination is three mistakes of one test.
type combination [3]coord.Mistake

// asOne returns the mistake that switches on all three.
func (c combination) asOne() coord.Mistake {
	return coord.Mistake{Test: c[0].Test, Name: c[0].Name + " " + c[1].Name + " " + c[2].Name}
}

// drawCombinations returns up to n different ones, which the name decides.
func drawCombinations(mistakes []coord.Mistake, name string, n int) (all []combination) {
	for i, a := range mistakes {
		for j, b := range mistakes[:i] {
			for _, c := range mistakes[:j] {
				if a.Test == b.Test && b.Test == c.Test {
					all = append(all, combination{c, b, a})
				}
			}
		}
	}
	rand.New(rand.NewChaCha8(sha256.Sum256([]byte(name)))).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:min(n, len(all))]
}

// measureTogether prints how many mistakes of each combination one hunt shows, of those that the same seeds find alone.
func measureTogether(columns []*hunter, mistakes []coord.Mistake, n int) error {
	for _, h := range columns {
		fmt.Print("| mistakes | found alone | entries | shown |\n|---|---|---|---|\n")
		var findable, listed, shown int
		isFound := map[coord.Mistake]bool{}
		for _, c := range drawCombinations(mistakes, h.name, n) {
			alone, err := h.foundAlone(c, isFound)
			if err != nil {
				return err
			}
			entries, err := h.huntTogether(c, alone)
			if err != nil {
				return err
			}
			names := attribute(entries, nil)
			fmt.Printf("| %s | %d | %d | %s |\n", c.asOne().Name, len(alone), len(entries), strings.Join(names, " "))
			findable, listed, shown = findable+len(alone), listed+len(entries), shown+len(names)
		}
		fmt.Printf("\n%s, %s: the hunts show %d of %d mistakes, in %d entries.\n\n", filepath.Base(h.binary), h.name, shown, findable, listed)
	}
	return nil
}

// foundAlone hunts those mistakes that isFound does not have yet.
func (h *hunter) foundAlone(c combination, isFound map[coord.Mistake]bool) (found []coord.Mistake, _ error) {
	plain := hunter{binary: h.binary, name: h.name}
	for _, m := range c {
		if _, known := isFound[m]; !known {
			f, err := plain.hunt(m, 1, h.seeds, "-zoobreak.no-neighbors")
			if err != nil {
				return nil, err
			}
			isFound[m] = f != nil
		}
		if isFound[m] {
			found = append(found, m)
		}
	}
	return found, nil
}

// entry is a finding or a variant. It has the names of the mistakes that are each enough for its plan to show its signature.
type entry []string

// huntTogether returns the entries of a hunt that keeps going.
func (h *hunter) huntTogether(c combination, suspects []coord.Mistake) ([]entry, error) {
	dir, err := os.MkdirTemp("", "recipes")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	output, failure := h.test(dir, c.asOne(), fmt.Sprintf("-zoobreak.seeds=1..%d", h.seeds), "-zoobreak.workers=1", "-zoobreak.keep-going", "-zoobreak.no-neighbors")
	plans, _ := filepath.Glob(filepath.Join(dir, "testdata", "zoobreak", "*.json")) // the pattern is valid
	if failure != nil && len(plans) == 0 {
		return nil, fmt.Errorf("%s failed without a finding: %w\n%s", c.asOne().Name, failure, output)
	}
	entries := make([]entry, max(len(plans), len(reportsIn(dir)))) // one that no replay showed has no plan
	for i, plan := range plans {
		for _, m := range suspects {
			if shown, err := h.reproduces(m, plan); err != nil {
				return nil, err
			} else if shown {
				entries[i] = append(entries[i], m.Name)
			}
		}
		if len(entries[i]) == 1 { // that mistake has its entry, and needs no further replay
			suspects = slices.DeleteFunc(slices.Clone(suspects), func(m coord.Mistake) bool { return m.Name == entries[i][0] })
		}
	}
	if h.keep != "" {
		err = os.CopyFS(filepath.Join(h.keep, c.asOne().Name, filepath.Base(h.binary), h.name), os.DirFS(dir))
	}
	return entries, err
}

// report has the field of a finding.json that is compared.
type report struct {
	Finding struct {
		Signature string `json:"signature"`
	} `json:"finding"`
}

func reportsIn(dir string) []string {
	files, _ := filepath.Glob(filepath.Join(dir, "zoobreak-out", "*", "finding.json")) // the pattern is valid
	return files
}

// reproduces reports whether a saved plan shows its signature with only one mistake.
func (h *hunter) reproduces(m coord.Mistake, plan string) (bool, error) {
	saved, err := readJSON[finding](plan)
	if err != nil {
		return false, err
	}
	dir, err := os.MkdirTemp("", "recipes")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(dir)
	if _, failure := h.test(dir, m, "-zoobreak.plan="+plan, "-zoobreak.no-neighbors", "-zoobreak.shrink=0", "-zoobreak.workers=1"); failure == nil {
		return false, nil
	}
	for _, file := range reportsIn(dir) {
		if r, err := readJSON[report](file); err != nil || r.Finding.Signature == saved.Signature {
			return err == nil, err
		}
	}
	return false, nil
}

// attribute adds to taken the most mistakes that each have an entry of their own. A reader fixes one mistake for an entry,
// even if its plan shows two.
func attribute(entries []entry, taken []string) []string {
	if len(entries) == 0 {
		return taken
	}
	best := attribute(entries[1:], taken)
	for _, name := range entries[0] {
		if slices.Contains(taken, name) {
			continue
		}
		if with := attribute(entries[1:], append(slices.Clip(taken), name)); len(with) > len(best) {
			best = with
		}
	}
	return best
}
