package recorded

import (
	"cmp"
	"fmt"
	"slices"
)

// Excused counts the contradictions of one kind that one excuse kept from being findings.
type Excused struct {
	Name  string `json:"name"` // of the excuse
	Count int    `json:"count"`
	// One and Many name the kind of contradiction, and When its circumstance.
	One    string `json:"one"`
	Many   string `json:"many"`
	When   string `json:"when"`
	Remedy string `json:"remedy,omitempty"` // set if the excuse is a warning
	Defect string `json:"defect,omitempty"` // the name of the library's defect, if that is the excuse

	// Rule, Message and Evidence describe the first of them, as a finding would. Only a check has them.
	Rule     string   `json:"rule,omitempty"`
	Message  string   `json:"message,omitempty"`
	Evidence []uint64 `json:"evidence,omitempty"`
	// Seed is the lowest that has one. Only sums over runs have it.
	Seed string `json:"seed,omitempty"`
	// Error is that of one of them in that seed, if they are failures of a program.
	Error string `json:"error,omitempty"`
}

func (e Excused) String() string {
	if e.Count == 1 {
		return fmt.Sprintf("1 %s, %s", e.One, e.When)
	}
	return fmt.Sprintf("%d %s, each %s", e.Count, e.Many, e.When)
}

// AddExcused returns a sorted list with more counted in. It does not change the list that it is given.
func AddExcused(all []Excused, more ...Excused) []Excused {
	all = slices.Clone(all)
	for _, e := range more {
		i, found := slices.BinarySearchFunc(all, e, func(a, b Excused) int {
			return cmp.Or(cmp.Compare(a.One, b.One), cmp.Compare(a.When, b.When))
		})
		if found {
			all[i].Count += e.Count
			if e.isBetterExample(all[i]) {
				all[i].Seed, all[i].Error = e.Seed, e.Error
			}
		} else {
			all = slices.Insert(all, i, e)
		}
	}
	return all
}

// isBetterExample is a total order, so that a sum does not depend on the order of its runs. The lower seed comes first, and
// within a seed the longer error.
func (e Excused) isBetterExample(o Excused) bool {
	bySeed := cmp.Or(cmp.Compare(len(e.Seed), len(o.Seed)), cmp.Compare(e.Seed, o.Seed))
	return cmp.Or(bySeed, cmp.Compare(len(o.Error), len(e.Error)), cmp.Compare(e.Error, o.Error)) < 0
}
