package campaign

import "regexp"

// These match indented JSON, in which no string has a line break.
var (
	planElement  = regexp.MustCompile(`(?ms)^ {6}\{$.*?^ {6}\}`)
	originalPlan = regexp.MustCompile(`(?ms)^ {4}"original": \{$.*?^ {4}\}`)
	lineBreak    = regexp.MustCompile(`\n *`)
)

// foldPlans makes a saved plan short enough to review. Each fault and operation gets one line, and so does the whole plan from
// before shrinking, which only the search for neighbors reads.
func foldPlans(repro []byte) []byte {
	fold := func(value []byte) []byte { return lineBreak.ReplaceAll(value, []byte(" ")) }
	return planElement.ReplaceAllFunc(originalPlan.ReplaceAllFunc(repro, fold), fold)
}
