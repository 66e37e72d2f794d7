package logline

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryNameOfALevelIsFound(t *testing.T) {
	for name, want := range levelNames {
		var lines []string
		switch upper := strings.ToUpper(name); {
		case name == "#":
			lines = []string{"1:M 01 Jan 2026 00:00:03.584 # x"}
		case len(name) == 1:
			lines = []string{upper + "0102 03:04:05 x", `{"s":"` + upper + `"}`, "lvl=" + name}
		default:
			lines = []string{"x " + upper + " x", "x [" + name + "] x", name + ": x"}
		}
		for _, line := range lines {
			level, end := findLevel(line)
			require.Positive(t, end, line)
			require.Equal(t, want, level, line)
		}
	}
}
