package play

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// ending tells how the run came out, keeps its plan, and compares it.
func (g *Game) ending() string {
	now := g.now()
	var b strings.Builder
	if now.broken == nil {
		fmt.Fprintf(&b, "\nNO VIOLATION, with %s. All checks pass.\n", strikes(now.plan))
	} else {
		now.tellBroken(&b)
	}
	g.compare(&b)
	again, err := g.with.Save(now.plan, now.out, now.broken)
	if err != nil {
		fmt.Fprintf(&b, "The plan could not be saved: %v\n", err)
	} else {
		fmt.Fprintf(&b, "Saved. To run it again:  %s\n", again)
	}
	b.WriteString("undo goes back, hint helps, quit leaves.\n")
	return b.String()
}

func (t turn) tellBroken(b *strings.Builder) {
	f := t.broken
	fmt.Fprintf(b, "\nVIOLATION, with %s.\n\n", strikes(t.plan))
	fmt.Fprintf(b, "%s\n\n", wrap(reports.Finding{Record: reports.Record{Finding: *f}}.Label()+": "+f.Message))
	fmt.Fprintf(b, "%s\n", wrap(fmt.Sprintf("It violates %q The events marked * contradict each other:", f.Quote)))
	for _, s := range reports.Story(reports.Finding{Outcome: t.out, Record: reports.Record{Finding: *f}}) {
		mark := " "
		if s.Contradiction {
			mark = "*"
		}
		fmt.Fprintf(b, "%s\n", fit(fmt.Sprintf("%s %s  %s", mark, s.At, reports.Printable(s.Sentence())), columns))
	}
	b.WriteString("\n")
}

// compare says how much less would have done.
func (g *Game) compare(b *strings.Builder) {
	list := func(whose string, p *scenarios.Plan) {
		fmt.Fprintf(b, "%s: %s\n", whose, strikes(p))
		for _, c := range faultsOf(p) {
			fmt.Fprintf(b, "  %s\n", fit(c.Record().String(), columns-2))
		}
	}
	now, known := g.now(), g.stage.Known
	list("Your plan", now.plan)
	switch {
	case known == nil:
		b.WriteString("No known plan violates it.\n")
	case now.broken == nil:
		fmt.Fprintf(b, "The smallest known failing plan has %s.\n", strikes(known))
	default:
		list("The smallest known plan", known)
	}
}
