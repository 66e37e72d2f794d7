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
			all[i].Count, all[i].Seed = all[i].Count+e.Count, lowerSeed(all[i].Seed, e.Seed)
		} else {
			all = slices.Insert(all, i, e)
		}
	}
	return all
}

func lowerSeed(a, b string) string {
	if cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) > 0 {
		return b
	}
	return a
}
