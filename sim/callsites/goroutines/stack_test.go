package goroutines

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
)

func TestAClosureHasTheNameOfTheFunctionThatContainsIt(t *testing.T) {
	for symbol, want := range map[string]string{
		"app.(*Client).Join.func1":                 "app.Client.Join",
		"app.TestGroup.func1.2.gowrap1":            "app.TestGroup",
		"app.TestGroup.func1.(*Client).Join.func3": "app.Client.Join",
		"app.TestGroup.func1.1.retry.2":            "app.retry",
		"app.Run.func1.each[...].func2-range1":     "app.each",
		"app.each[...].func2":                      "app.each",
	} {
		assert.Equal(t, want, plainName(history.Site{Function: symbol, Package: "app"}), symbol)
	}
}
