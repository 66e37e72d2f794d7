//go:build linux && (amd64 || arm64)

package pins

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
)

// TestEachRuleIsGuarded turns off one rule at a time, and expects its pin to notice. Otherwise the former behavior could be
// deleted or broken while all pins pass. For a rule without a row it searches the pins, and prints the row.
func TestEachRuleIsGuarded(t *testing.T) {
	if pinsDir != pinned {
		t.Skip("the guards are pins of amd64")
	}
	dir, pins, guards := buildPrograms(t), readPins(t), readGuards(t)
	for _, field := range reflect.VisibleFields(reflect.TypeFor[engine.Rules]()) {
		if isChoice := len(field.Index) > 1; isChoice || field.Type.Kind() != reflect.Bool {
			continue
		}
		rule := field.Name
		place, listed := guards[rule]
		delete(guards, rule)
		if strings.HasPrefix(place, "none: ") {
			continue
		}
		t.Run(rule, func(t *testing.T) {
			i := slices.IndexFunc(pins, func(p pin) bool { return (!listed || p.place == place) && p.needs(t, dir, rule) })
			switch {
			case i < 0 && listed:
				t.Errorf("%s has the same result without the rule", place)
			case i < 0:
				t.Errorf("no pin needs the rule: record one with -run Record -record %s=FILE:1..20", rule)
			case !listed:
				t.Errorf("add this row to %s: %s %s", guardsFile, rule, pins[i].place)
			}
		})
	}
	assert.Empty(t, guards, "%s names rules that do not exist", guardsFile)
}

// needs reports whether the pin's engine has a rule, and its result is another without it.
func (p pin) needs(t *testing.T, dir, rule string) bool {
	plan := p.plan(t)
	rules := engine.For(plan.Engine)
	field := reflect.ValueOf(&rules).Elem().FieldByName(rule)
	if !field.Bool() {
		return false
	}
	field.SetBool(false)
	plan.OtherRules = &rules
	return !assert.ObjectsAreEqual(p.result, p.replay(t, dir, plan))
}

const guardsFile = pinned + "/guards.txt"

// readGuards returns the rest of each rule's row.
func readGuards(t *testing.T) map[string]string {
	content, err := os.ReadFile(guardsFile)
	require.NoError(t, err)
	guards := map[string]string{}
	for line := range strings.Lines(string(content)) {
		if rule, rest, found := strings.Cut(line, " "); found && rule != "#" {
			guards[rule] = strings.TrimSpace(rest)
		}
	}
	return guards
}
