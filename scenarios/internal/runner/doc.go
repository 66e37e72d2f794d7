// Package runner builds the world of a plan, and takes it through the phases of a run.
//
// Owns: the machines and their guests; the list of phases, and the one loop that handles their errors and stops; the branch
// from a shared start-up; how long a run waits for its clients.
//
// Does not own: real processes, their readiness and their recovery (deployment); drawing or validating a plan, the system
// under test, or the verdict. Package scenarios resolves the scenario and the plan, and supplies the rest as a Service.
//
// May import: sim and its parts, history, workloads, checkers/programs, the simulated host, and resolved, deployment, deploy,
// frames and runchecks. Only the files named for ZooKeeper import wire or client.
//
// Start reading at: phases.go, then Run and build.go.
package runner
