package engine

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheLatestEngineHasNoFormerBehavior(t *testing.T) {
	assert.Equal(t, Rules{Engine: Latest, TrainingEngine: Latest}, For(Latest))
}

// A rule without a row would be off for every plan, and the plans that need it would run differently.
func TestEveryRuleHasARow(t *testing.T) {
	rules := reflect.ValueOf(For(oldest))
	for i := range rules.NumField() {
		if rule := rules.Field(i); rule.Kind() == reflect.Bool {
			assert.True(t, rule.Bool(), rules.Type().Field(i).Name)
		}
	}
}

func TestAPlanWithoutAnEngineHasTheOldestRules(t *testing.T) {
	assert.Equal(t, For(oldest), For(0))
	assert.True(t, Known(0))
	assert.False(t, Known(-1))
	assert.False(t, Known(Latest+1))
}
