// Package supervisor decides when the servers of a run start, whether they are ready, and what their exits mean.
//
// A Supervisor is Step(now, event) -> effects, with no process, network or clock. A run has one. Package sim reports
// starts and stops to it, and executes restarts. The runner reports exits and connections, and executes readiness checks.
//
//	unstarted ──► running ──check passes──► ready
//	               ▲   │ exit or fault        │
//	       restart │   ▼                      │
//	               down ◄─────────────────────┘
//	                │
//	                └──► held until its dependencies are ready; given up; finished (a job); quit; replaced
//
// Owns: every time and count of supervision (Policy), the class of an exit (exit.go), restarts (restart.go), their order
// after a power loss (order.go), and which servers must be ready again (recovery.go).
//
// Does not own: how a check is run, the steps of the first start, or findings. Checkers read the facts that it records.
//
// May import: clock and history; history/recorded and factkind.
//
// Start reading at: Supervisor.Step, then events.go.
package supervisor
