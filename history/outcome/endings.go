package outcome

import (
	"cmp"
	"slices"
)

// Endings says how the real processes of each role ended, in one run or in many. It is sorted by role.
type Endings []RoleEnding

// RoleEnding says how the processes of one role ended. The probe has none.
type RoleEnding struct {
	Role       string `json:"role"`
	Server     bool   `json:"server,omitempty"`
	MustFinish bool   `json:"must_finish,omitempty"` // they had to exit with 0 by themselves
	Terminated int    `json:"terminated,omitempty"`  // how many clients were still running at the end, and got SIGTERM
	Died       int    `json:"died,omitempty"`        // how often a driver of a ready workload died
	Unread     bool   `json:"unread,omitempty"`      // they may be replicas, and the ready workload does not call them
}

// Add returns the sum of both. It changes neither.
func (e Endings) Add(more Endings) Endings {
	total := slices.Clone(e)
	for _, r := range more {
		i, known := slices.BinarySearchFunc(total, r.Role, func(x RoleEnding, role string) int { return cmp.Compare(x.Role, role) })
		if !known {
			total = slices.Insert(total, i, r)
			continue
		}
		t := &total[i]
		t.Server, t.MustFinish, t.Terminated = t.Server || r.Server, t.MustFinish && r.MustFinish, t.Terminated+r.Terminated
		t.Died += r.Died
		t.Unread = t.Unread || r.Unread
	}
	return total
}
