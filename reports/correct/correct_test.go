package correct

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Each line is one answer: none is written twice, and none is lost by a slip.
func TestEachLineIsAnAnswer(t *testing.T) {
	lines := 0
	for line := range strings.Lines(text) {
		if strings.TrimSpace(line) != "" && !strings.HasPrefix(line, "#") {
			lines++
		}
	}
	require.Len(t, Answers(), lines)
	titles := map[string]bool{}
	for rule, answer := range Answers() {
		require.NotEmpty(t, answer, "%s needs a title, a bar, and a sentence", rule)
		require.False(t, titles[Title(rule)], "%s shares its title", rule)
		titles[Title(rule)] = true
	}
	require.Equal(t, "Lost update under a lock (ME-effect)", Name("ME-effect"))
	require.Equal(t, "mine", Name("mine"))
	require.Contains(t, Answer("ME-effect"), "fencing token")
	require.Empty(t, Answer("a rule of somebody else's"))
}
