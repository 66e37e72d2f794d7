// Package habits checks that programs work after the faults as they do without them. It needs no declaration.
//
// A habit is what a process keeps doing or holding in a run without faults: a class of requests, an attempt, a grant, the
// release of a lock, an ephemeral node, a watch, or being alive. The check has three steps:
//
//  1. A run without faults, which consecutive seeds share, shows the habits. See [Learn].
//  2. A further run of a seed repeats one of its plans with those habits in it. After the faults nobody is stopped until each has
//     come back, or has stayed away for longer than a backoff takes. See [Pending] and [Checker].
//  3. If one has stayed away, the same plan runs without its faults, up to the same instant, and then with its clients out of step.
//     Only a habit that lasts in all those runs is reported. See [Confirmed] and [Wait.Staggered].
//
// Owns: what counts as a habit, its name, when it has come back, and the rule and the warning about one that has not.
//
// Does not own: which seeds get that run (scenarios/faults/planner), letting time pass (scenarios/internal/runner), the control
// runs (hunt/internal/lab), or the ruling (checkers/judge).
//
// May import: checkers, clock, history, wire, history/warnings, the index in history/held, factkind and caveats.
//
// Start reading at: Habit, then Learn.
package habits
