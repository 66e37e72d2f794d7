// Package runner builds the simulated world of one plan, and takes it through the phases of a run: start-up, faults,
// settling and the end.
//
// Owns: the machines and their guests, of each Kind; readiness, and the branch from a shared start-up; how long a run
// waits, and for what. The files named command*.go are the runtime of real processes, and those named supervision*.go
// connect them to the supervisor, which decides about their restarts, exits and recovery.
//
// Does not own: drawing or validating a plan, the system under test, or the verdict. Package scenarios resolves the first
// two into a Scenario and a Plan, and supplies the others as a Service.
//
// May import: sim and its parts, history, workloads, checkers/programs, the simulated host, and deploy, driver, frames and
// runchecks; internal/histories/recorded and factkind. Only the files named for ZooKeeper import wire or client.
//
// Start reading at: Run, then world.proceed and build.go.
package runner
