// Package explain tells people who have not read the code what the names mean that zoobreak
// uses: rules, invariants, bugs, mistakes, recipes, hazards, faults and triggers.
//
// Owns: how the parts of an explanation are put together, the steps of what no comment tells in
// steps (steps.txt), which code avoids which mistake (cures.txt), and how it is found by name and printed.
//
// Does not own: what is told. That stands where it is true: in the tables of rules, bugs, faults
// and mistakes, and in the comments beside the code, of which comments.json is a copy that a test
// keeps; fixes.txt is one of the code of mistakes, and of recipes that avoid them.
//
// May import: checkers and the packages below it that have rules, node/bugs, recipes/naive,
// sim/fault, scenarios, scenarios/catalogue, scenarios/course, examples/register, clock; reports/correct,
// internal/jepsen/models.
//
// Start reading at: Entry, then Book.
package explain
