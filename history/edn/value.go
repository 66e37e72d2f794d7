package edn

import "github.com/zoobreak/zoobreak/history/jepsen"

// valueOf returns the value that a text spells, or else the text as a string.
func valueOf(text string) jepsen.Value {
	if all, err := jepsen.ParseValues(text); err == nil && len(all) == 1 {
		return all[0]
	}
	return jepsen.Quote(text)
}

func pair(first, second string) string { return "[" + first + " " + second + "]" }
