package regression

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// topic is a word or two for what some checkers look for in a user's programs.
type topic struct {
	name     string
	checkers []string
	premise  string // a threat; if it was counted and never occurred, the checkers had nothing to find
}

var topics = []topic{
	{"mutual exclusion", []string{"belief", "grants", "lock", "phantom", "leaders"}, declared.Contended},
	{"fencing tokens", []string{"tokens"}, ""},
	{"lost updates", []string{"effects", "fenced-effects"}, ""},
	{"stalls", []string{"waiters"}, ""},
	{"barriers", []string{declared.BarrierChecker}, ""},
	{"queues", []string{declared.ItemChecker}, ""},
	{"stale knowledge", []string{"declarations"}, ""},
	{"linearizability", []string{"linear-register"}, ""},
	{reports.LostWrites, []string{opname.Checker, opname.ReadsLast}, ""},
	{"isolation", []string{opname.Isolation}, ""},
	{"agreement of replicas", []string{"states", opname.ReplicasAgree}, ""},
	{"recovery", []string{"service-recovers"}, ""},
	{"the final check", []string{"final-check"}, ""},
	{"that routine work resumes", []string{habits.CheckerName}, ""},
	{"reconnects", []string{"clients"}, declared.Reconnected},
	{"crashes, hangs", []string{"processes", "programs", "background-crash", "busy-thread", "test", "run"}, ""},
}

// mostNames bounds the properties, and the checkers, that one line names.
const mostNames = 6

// checked names what was examined and never violated. The user's own properties and checkers come first.
func (r *Result) checked() []string {
	s := r.Seeds
	if s.Recipes == nil && s.Scope == nil { // the program is a service, and not a client
		return abridge(s.proven(sorting.Keys(s.Examined)))
	}
	names := abridge(slices.Concat(s.provenProperties(), s.provenAssertions(), s.proven(r.Checkers)))
	unproven := s.Summary.Unproven.Checkers
	if slices.ContainsFunc(s.Endings, func(e outcome.RoleEnding) bool { return e.Died > 0 }) {
		unproven = append(slices.Clip(unproven), "processes")
	}
	for _, t := range topics {
		occurred, counted := s.Threats[t.premise]
		violated := slices.ContainsFunc(t.checkers, func(name string) bool { return slices.Contains(unproven, name) })
		if len(s.proven(t.checkers)) > 0 && !violated && (!counted || occurred > 0) {
			names = append(names, s.Scope.Worded(t.name))
		}
	}
	return names
}

func (s *Seeds) proven(checkers []string) []string {
	return slices.DeleteFunc(slices.Clone(checkers), func(name string) bool {
		return s.Examined[name] == 0 || slices.Contains(s.Summary.Unproven.Checkers, name)
	})
}

func (s *Seeds) provenProperties() (names []string) {
	if s.Recipes == nil {
		return nil
	}
	for _, p := range recorded.Items(s.Recipes.Properties) {
		violates := func(signature string) bool {
			return outcome.Matches(p.Name, verdict.Pattern(signature).Rule(), signature)
		}
		if p.Judged > 0 && !slices.ContainsFunc(s.Summary.Unproven.Properties, violates) {
			names = append(names, fmt.Sprintf("%q%s", p.Name, judgedShare(p)))
		}
	}
	return names
}

// judgedShare says how few of the calls or deadlines could have failed the test, or nothing if at least half could.
func judgedShare(p recorded.Property) string {
	all, noun := p.Judged+p.Failed, "deadline"
	if p.Kind == recorded.Attempt {
		noun = "call"
	}
	if judged := all - p.Excusable; 2*judged < all {
		return fmt.Sprintf(" (only %d of %s judged)", judged, count(all, noun))
	}
	return ""
}

// provenAssertions leaves out the kinds that only measure coverage.
func (s *Seeds) provenAssertions() (names []string) {
	for _, a := range s.Declared.Assertions() {
		if a.False == 0 && (a.Kind == outcome.Unreachable || a.Kind == outcome.Always && a.True > 0) {
			names = append(names, fmt.Sprintf("%q", a.Name))
		}
	}
	return names
}

func abridge(names []string) []string {
	if len(names) <= mostNames+1 {
		return names
	}
	return append(names[:mostNames], fmt.Sprintf("%d more", len(names)-mostNames))
}
