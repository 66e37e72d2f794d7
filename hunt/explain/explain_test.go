package explain

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/course"
)

func book() *Book { return Open([]*scenarios.Scenario{scenarios.Servers()}) }

// A name without a story is not explained.
func TestEverythingIsToldInSteps(t *testing.T) {
	seen := map[string]bool{}
	for _, e := range book().Entries() {
		name := key(e.Kind, e.Name)
		require.False(t, seen[name], name)
		seen[name] = true
		require.NotEmpty(t, e.Summary, name)
		if e.Kind == warning || e.Kind == pattern || e.Kind == setting || e.Kind == defect { // their rows say it all
			continue
		}
		require.GreaterOrEqual(t, len(e.Steps), 2, "tell in steps.txt how it goes with %s", name)
		for _, s := range e.Steps {
			require.Equal(t, sentence(s), s, name)
		}
	}
	require.Greater(t, len(seen), 250)
}

// Whatever rule a report can name, it says what would have been right; and nothing is said of others.
func TestEveryRuleHasACorrectAnswer(t *testing.T) {
	slowtest.Mark(t)
	rules := names(append(book().Of(rule), book().Of(invariant)...))
	told := correct.Answers()
	require.ElementsMatch(t, rules, slices.Collect(maps.Keys(told)))
	for name, answer := range told {
		require.Equal(t, sentence(answer), answer, name)
		require.NotEmpty(t, correct.Title(name), name)
	}
}

func TestEveryCheckerHasADescription(t *testing.T) {
	require.NotEmpty(t, correct.Checker("invariants"))
	for _, c := range rulebook.Checkers() {
		require.NotEmpty(t, correct.Checker(c.Name()), "add %s to reports/correct/checkers.txt", c.Name())
	}
	require.Empty(t, correct.Checker("somebody's own"))
}

// Each lesson is about rules that there are, and no rule has two.
func TestLessonsAreAboutRules(t *testing.T) {
	b, seen := book(), map[string]bool{}
	for _, l := range course.Lessons() {
		taught := strings.Fields(teaches[l.Name])
		require.NotEmpty(t, taught, l.Name)
		for _, name := range taught {
			require.False(t, seen[name], name)
			seen[name] = true
			i := slices.IndexFunc(b.Of(rule), func(e *Entry) bool { return e.Name == name })
			require.GreaterOrEqual(t, i, 0, "%s is no rule", name)
			require.Contains(t, b.Of(rule)[i].Details, Detail{lesson, l.Naive.Name + ": " + l.Choice})
		}
	}
	require.Len(t, teaches, len(course.Lessons()))
}

// Every section of steps.txt belongs to exactly one entry.
func TestStepsAreToldOnce(t *testing.T) {
	slowtest.Mark(t)
	b := book()
	for k, told := range steps {
		require.GreaterOrEqual(t, len(told), 2, k)
		kind, name, _ := strings.Cut(k, " ")
		i := 0
		for _, e := range b.Find(name) {
			if key(e.Kind, "") == kind+" " {
				i++
				require.Equal(t, told, e.Steps)
				require.Empty(t, e.StepsOf)
			}
		}
		require.Equal(t, 1, i, "%s is nothing that can be explained", k)
	}
}

// Every section of about.txt is shown somewhere, and every recipe type with a guarantee has one.
func TestTheProseIsAboutWhatExists(t *testing.T) {
	t.Parallel()
	shown := map[string]bool{}
	for _, e := range book().Entries() {
		shown[e.Summary] = true
		for _, paragraph := range e.Text {
			shown[paragraph] = true
		}
	}
	var described, declaredTypes []string
	for k, text := range about {
		require.True(t, shown[text[0]], "no entry shows %s", k)
		if name, ok := strings.CutPrefix(k, recipe+" "); ok {
			described = append(described, name)
		}
	}
	for name, d := range declared(t, "recipes") {
		if !strings.Contains(name, ".") && strings.Contains(d.about, "Guarantee") {
			declaredTypes = append(declaredTypes, name)
		}
	}
	require.ElementsMatch(t, declaredTypes, described)
}

func TestNamesAreFoundAsPeopleWriteThem(t *testing.T) {
	b := book()
	for name, want := range map[string][]string{
		"B13":                  {"B13"},
		"b13":                  {"B13"},
		"naive-b13":            {"B13"},
		"naive-b13-fixed":      {"B13"},
		"me-EFFECT":            {"ME-effect"},
		"program stood still":  {"program stood still"},
		"recipes.Semaphore":    {"recipe-semaphore"},
		"semaphore":            {"recipe-semaphore"},
		"agreement":            {"prefix-agreement", "epoch-unique"}, // a checker
		"ack-before-sync":      {"ack-before-sync", "ack-before-sync"},
		"evictable-lock":       {"recipe-evictable-lock"},
		"no-thread-points":     {"toolchain-limit"}, // a kind that is merged into it
		"recipes.NoSuchRecipe": nil,
		"":                     nil,
	} {
		require.Equal(t, want, names(b.Find(name)), name)
	}
}

func TestNearNamesAreProposed(t *testing.T) {
	b := book()
	require.Equal(t, "ME-effect", b.Near("ME-efect")[0])
	require.Equal(t, "powerloss", b.Near("pwerloss")[0])
	require.Contains(t, b.Near("orphan"), "U7-orphan-node")
	require.Empty(t, b.Near("what on earth"))
	require.Zero(t, distance("lock", "lock"))
	require.Equal(t, 3, distance("kitten", "sitting"))
	require.Equal(t, 4, distance("", "lock"))
}

// Lines are no longer than a terminal, and code is left as it is.
func TestTextIsWrapped(t *testing.T) {
	for _, e := range book().Entries() {
		var out strings.Builder
		require.NoError(t, e.Write(&out))
		for line := range strings.SplitSeq(out.String(), "\n") {
			if !strings.Contains(line, "   ") { // neither code nor a table
				require.LessOrEqual(t, len(line), width, line)
			}
		}
	}
	long := strings.Repeat("word ", 30)
	require.Equal(t, "1. "+strings.TrimSpace(strings.Repeat("word ", 19))+"\n   "+strings.TrimSpace(strings.Repeat("word ", 11))+"\n", wrap(long, "1. ", "   "))
}
