package patterns

import (
	"strings"
)

// Description is what a user is told about a pattern or an episode.
type Description struct {
	Name, Summary string
	Needs         []string
}

// Descriptions returns those of the table's rows, of merged patterns, and then of the episodes, as plain text.
func Descriptions() (all []Description) {
	for _, s := range table {
		for _, p := range s.rows {
			all = append(all, descriptionOf(p.Name, p.Summary, p.Needs))
		}
	}
	for _, m := range merged {
		all = append(all, Description{Name: m.name, Summary: "Only stored plans have this name. Its faults are now drawn by " + m.into.Name + "."})
	}
	for _, k := range episodeKinds {
		all = append(all, descriptionOf("episode/"+k.name, k.summary, k.needs))
	}
	return all
}

func descriptionOf(name, summary string, needs []Need) Description {
	plain := func(text string) string { return strings.ReplaceAll(text, "`", "") }
	d := Description{Name: name, Summary: plain(summary)}
	for _, n := range needs {
		if n.Text != "" {
			d.Needs = append(d.Needs, plain(n.Text))
		}
	}
	return d
}
