// Package scenarios describes and runs simulations. A Scenario names a Service, its clients and the possible faults.
// It draws a Plan from a seed, and Run turns a plan into an outcome. The files are named for these three. Those named
// zookeeper*.go have the built-in service.
//
// Owns: Scenario, Service and Role; Plan and its JSON form; drawing a plan; which checkers judge it.
//
// Does not own: the phases of a run (internal/runner), faults that belong together (internal/patterns), the built-in server
// (node), the checks (checkers), or worker processes and files (hunt/worker, hunt).
//
// May import: what it puts together: its internal packages; sim and its parts; net, disk and clock, and their simulated
// implementations; workloads; history; checkers and its parts; history/recorded, sim/host/view. Only the files named for ZooKeeper
// import node, wire or client, and scenario.go for the type of a field.
//
// Start reading at: Scenario, then Scenario.Draw and Run. Both work on a binding: the scenario together with one plan.
package scenarios
