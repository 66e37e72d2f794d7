package reports

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// premises are what must have happened in some run for the claims of some checkers to mean anything.
var premises = []struct {
	threat    string
	checkers  []string
	remains   string // what is left of the claim, if anything
	unchecked string // what is listed instead, if that is worth a line
}{
	{declared.Reconnected, []string{"clients"}, "clients leak no connections", "reconnects: no client connected to ZooKeeper a second time"},
	{declared.Contended, []string{"belief", "grants"}, "", "mutual exclusion: no two processes competed for one lock or election"},
	{declared.LockCallFailed, []string{"orphan"}, "", ""},
}

// withdrawUnseen moves each claim whose premise was counted, and never occurred, to what was not checked.
func (s *Scope) withdrawUnseen(threats map[string]int) {
	for _, p := range premises {
		if n, counted := threats[p.threat]; !counted || n > 0 {
			continue
		}
		withdrawn := false
		for _, c := range programChecks {
			i := slices.Index(s.Checked, cmp.Or(c.holds, correct.Checker(c.name)))
			if i < 0 || !slices.Contains(p.checkers, c.name) {
				continue
			}
			withdrawn = true
			if p.remains == "" {
				s.Checked = slices.Delete(s.Checked, i, i+1)
			} else {
				s.Checked[i] = p.remains
			}
		}
		if withdrawn && p.unchecked != "" {
			s.Unchecked = append(s.Unchecked, p.unchecked)
		}
	}
}
