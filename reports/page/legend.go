package page

import "slices"

// legendEntry explains a class of the style sheet.
type legendEntry struct{ Class, Text string }

// Legend explains what the diagram has, and nothing else.
func (v view) Legend() []legendEntry {
	following := "follows"
	if v.F.Custom() {
		following = "runs"
	}
	all := slices.DeleteFunc([]legendEntry{
		{"hold", "believes that it holds the lock, or leads"}, {"session", "session"}, {"overdue", "unaware that its session expired"},
		{"leading", "leads"}, {"following", following}, {"looking", "looks for a leader"},
		{"down", "is down"}, {"exited", "exited"}, {"fault", "fault"},
	}, func(e legendEntry) bool {
		return !slices.ContainsFunc(v.Diagram.Bars, func(b bar) bool { return b.Kind == e.Class })
	})
	if len(v.Diagram.Wrong) > 0 {
		all = append(all, legendEntry{"wrong", "contradicts another"})
	}
	if len(slices.Concat(v.Diagram.Stages...)) > 0 {
		all = append(all, legendEntry{"stages", "transactions: ▪ logged, ▴ committed, • applied"})
	}
	return all
}
