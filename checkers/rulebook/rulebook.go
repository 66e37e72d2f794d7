package rulebook

import (
	_ "embed" // for where rules fire
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/contract"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Promise is something that people are told they may count on.
type Promise struct {
	Said  string   // in the words of who makes it
	Where string   // it is said
	Rules []string // that are broken where it is not kept: rules, and invariants of the servers
}

// OfZooKeeper returns what ZooKeeper documents, the one thing included that it says it does not promise.
func OfZooKeeper() []Promise { return slices.Clone(ofZooKeeper) }

// Promises returns all of them.
func Promises() []Promise { return slices.Concat(ofZooKeeper, ofRecipes) }

// BehindRule returns the promises that a rule stands for.
func BehindRule(id string) (all []Promise) {
	for _, p := range Promises() {
		if slices.Contains(p.Rules, id) {
			all = append(all, p)
		}
	}
	return all
}

// Rules returns every rule that a checker judges by.
func Rules() []checkers.Rule {
	return slices.Concat(checkers.Rules(), progress.Rules(), contract.Rules(), recipes.Rules(), linear.Rules(), []checkers.Rule{registers.Rule}, witness.Rules(), programs.Rules())
}

// preconditions has, for each built-in checker, that of one of its rules.
var preconditions = func() map[string]string {
	all := map[string]string{}
	for _, r := range Rules() {
		all[r.Checker] = r.Threat
	}
	return all
}()

// IsNamesake reports whether a result has the name of a built-in checker, and comes from another one. A built-in checker
// reports the count of each of its preconditions, even if that is zero.
func IsNamesake(c outcome.Check) bool {
	precondition, builtIn := preconditions[c.Name]
	_, counted := c.Threats[precondition]
	return builtIn && !counted
}

// Checkers returns every checker, each with the settings that fit most services.
func Checkers() []checkers.Checker {
	return slices.Concat(checkers.All(), recipes.All(), linear.All(), []checkers.Checker{registers.Model(), Witness(), progress.Checker(progress.Usual()), contract.Checker(contract.Config{})}, programs.All())
}

// Witness is that for services of any age: many plans of this project begin with nodes whose counts are
// about to run out.
func Witness() checkers.Checker { return witness.New(witness.Config{Aged: true}) }

//go:embed tests.txt
var tests string

// Test returns the command that shows a rule fire, on a small history that breaks it.
func Test(rule string) string {
	for line := range strings.Lines(tests) {
		if where, ok := strings.CutPrefix(line, rule+": "); ok {
			pkg, name, _ := strings.Cut(strings.TrimSpace(where), " ")
			return fmt.Sprintf("go test ./%s -run %s", pkg, name)
		}
	}
	return ""
}
