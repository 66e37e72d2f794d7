package hunt

import "regexp"

// These match indented JSON, in which no string has a line break. The plan from before shrinking is one level deeper than the other.
var (
	planElement = regexp.MustCompile(`(?ms)^ {6}\{$.*?^ {6}\}|^ {8}\{$.*?^ {8}\}`)
	lineBreak   = regexp.MustCompile(`\n *`)
)

// foldPlans gives each fault and operation of a saved plan one line, so that it can be reviewed.
func foldPlans(repro []byte) []byte {
	return planElement.ReplaceAllFunc(repro, func(value []byte) []byte { return lineBreak.ReplaceAll(value, []byte(" ")) })
}
