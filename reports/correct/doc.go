// Package correct has the words that reports use for each built-in rule.
//
// Owns: a title for each rule, one sentence on what a correct run does instead (correct.txt), what each checker checks
// (checkers.txt), and readable names for keys of the JSON output.
//
// Does not own: the rules, or what happened: these texts are the same for every run that violates a rule.
//
// May import: history/outcome. Every kind of report shows these texts, including those of go test.
//
// Start reading at: Title and Answer.
package correct
