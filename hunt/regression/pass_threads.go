package regression

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// ThreadLines says how much of the user's code slow threads have reached. If verbose, it names points that had no delay.
func ThreadLines(s hunt.Summary, verbose bool) []string {
	const mostNamed = 10
	points := s.ThreadPoints
	if len(points) == 0 {
		return nil
	}
	missed := slices.DeleteFunc(sorting.Keys(points), func(name string) bool { return points[name] })
	lines := []string{fmt.Sprintf("Threads were late at %d of the %s that they reached in your code.", len(points)-len(missed), count(len(points), "point"))}
	if !verbose {
		return lines
	}
	if more := len(missed) - mostNamed; more > 0 {
		missed = append(missed[:mostNamed], fmt.Sprintf("and %d more", more))
	}
	return append(lines, listLine("Never late", missed)...)
}

// threads also tells a test that has asked for slow threads if they have missed its code.
func (s *Seeds) threads(verbose bool) []string {
	asks := func(x *scenarios.Scenario) bool {
		return x.Settings.Has(settings.Threads) && !x.HasInProcessGuests()
	}
	if len(s.ThreadPoints) == 0 && s.Runs > 0 && slices.ContainsFunc(s.Config.Scenarios, asks) {
		return []string{"Slow threads reached no code that is known to be yours. If that is in a jar or an installed package, set packages."}
	}
	return ThreadLines(s.Summary, verbose)
}
