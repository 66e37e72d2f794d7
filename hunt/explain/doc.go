// Package explain describes the names that zoobreak prints, for people who have not read the code: rules, invariants, bugs,
// naive recipes, recipes, hazards, faults, triggers, patterns, warnings and settings. It has its own texts, because source
// comments are written for maintainers.
//
// Owns: the prose (about.txt) and the step-by-step examples (steps.txt) of each explanation, which code fixes which naive
// recipe (cures.txt, from which a test generates fixes.txt), and how an explanation is found and printed.
//
// Does not own: the summaries of rules, bugs, faults and naive recipes, which come from their own tables.
//
// May import: checkers and the packages below it that have rules, node/bugs, recipes/naive,
// sim/fault, scenarios, scenarios/catalogue, scenarios/course, scenarios/register, clock; reports/correct,
// checkers/jepsenmodels.
//
// Start reading at: Entry, then Book.
package explain
