// Package declared counts the recipes that a user's programs declare, so that a pass can say what it saw.
//
// Owns: the counts of a run, their sum, their wording, and which recipes were begun and never completed.
//
// Does not own: the rules of those recipes (checkers/programs), or verdicts (checkers/verdict).
//
// May import: history, history/outcome; history/recorded and factkind.
//
// Start reading at: Count.
package declared
