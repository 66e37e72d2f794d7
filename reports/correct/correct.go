package correct

import (
	_ "embed" // for the table
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
)

//go:embed correct.txt
var text string

type entry struct{ title, answer string }

var entries = func() map[string]entry {
	all := map[string]entry{}
	for line := range strings.Lines(text) {
		if rule, rest, ok := strings.Cut(strings.TrimSpace(line), ": "); ok && !strings.HasPrefix(line, "#") {
			title, answer, _ := strings.Cut(rest, " | ")
			all[rule] = entry{title, answer}
		}
	}
	return all
}()

// Answers returns Answer for every built-in rule, by id.
func Answers() map[string]string {
	all := map[string]string{}
	for rule, e := range entries { //tidy:order-free it fills a map
		all[rule] = e.answer
	}
	return all
}

// Answer says what a correct run does where the rule was violated. It is empty for a custom rule.
func Answer(rule string) string { return entries[rule].answer }

// Title names a violation of the rule in a few words: "Lost update under a lock". It is empty for a custom rule.
// The kind of a warning counts as a rule, because warnings can become findings.
func Title(rule string) string {
	if e, ok := entries[rule]; ok {
		return e.title
	}
	row, _ := warnings.Find(history.WarningKind(rule))
	return row.Title
}

// Name shows a rule by its title and then its id: "Lost update under a lock (ME-effect)". A custom
// rule has only its id.
func Name(rule string) string {
	if title := Title(rule); title != "" {
		return title + " (" + rule + ")"
	}
	return rule
}
