// Package planner decides which runs a seed has, and in which order.
//
// A seed has a first run, with the faults of all patterns whose turn it is, and then the runs of the patterns that need one of
// their own. A few seeds begin with a simple run, which has one fault. Its plans aim at what runs have shown, in two scopes. The seeds of a root share its observing runs, whose plans
// depend on that root alone. And a seed learns from its own runs. No seed learns from another, so each has the same runs
// alone, in any shard and on any number of workers.
//
// Owns: the order of a seed's runs, and what each aims by.
//
// Does not own: the table of patterns (scenarios/faults/patterns), the rest of a plan (scenarios), or making the runs and
// merging their outcomes (hunt).
//
// May import: scenarios/faults/patterns, sim/fault/defaults.
//
// Start reading at: Planner.Next.
package planner
