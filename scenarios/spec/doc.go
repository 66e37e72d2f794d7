// Package spec is scenarios as JSON: a world that one composes without writing Go.
//
// Owns: the form of such files, what is wrong with one and where, the scenario that it makes, and the JSON Schema that
// editors know it by (scenario.schema.json).
//
// Does not own: programs, operations and checkers. A file says which built-in scenario it is like, and has those of that one;
// who wants others writes Go (scenarios.Scenario, zootest.HuntScenario).
//
// May import: scenarios and scenarios/library, checkers, history, history/outcome, client, sim/fault, clock, internal/lib/jsonplace, reports/correct.
//
// Start reading at: File, then Read.
package spec
