// Package deployment runs the real processes of one run: commands, containers and the clients of a ready workload.
//
// Owns: their hosts and output (command*.go, container*.go); the steps of the start (startup*.go); the one loop that repeats a
// readiness check (retry.go); the link to the supervisor (supervision*.go); the final check; and the comparison of what
// clients report with what the simulator saw (workload*.go, client*.go).
//
// Does not own: the order of a run's phases (runner), what a scenario file says (deploy), or decisions about restarts and
// exits (sim/host/supervisor).
//
// May import: sim, history, the simulated host, history/traffic, and resolved, deploy, driver, calls and runchecks. It
// reaches its run only through the interface World.
//
// Start reading at: World and Deployment, then BringUp.
package deployment
