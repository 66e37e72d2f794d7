// Package zootest breaks your own coordination code from your own go test.
//
// Hunt runs a program of yours, unmodified, as several client processes against a
// simulated ZooKeeper ensemble, under many seeds of faults, and fails the test with the
// smallest schedule that breaks what the program claims: that under its lock nobody
// else writes. It needs nothing but the go command: no server, no network, no build tag.
//
// HuntScenario does the same with a world of your own: other faults, clients that run a workload with
// operations, another service. Judge adds a checker to either. Run has either run one plan that stands in the test.
//
// Flags, and environment variables for go test ./..., where a flag would be refused by the packages that
// do not import this one, choose what is run:
//
//	-zoobreak.seed     ZOOBREAK_SEED      one seed
//	-zoobreak.seeds    ZOOBREAK_SEEDS     those from first..last
//	-zoobreak.for      ZOOBREAK_FOR       fresh seeds, for as long as this: 10m; with -count=1, or a pass is cached
//	-zoobreak.strategy ZOOBREAK_STRATEGY  portfolio, or another of zoobreak hunt: then seeds are numbers of runs
//	-zoobreak.plan     ZOOBREAK_PLAN      a plan: a file, or the line zb1:... of a failure
//	-zoobreak.out      ZOOBREAK_OUT       where reports of failures go
//	-zoobreak.break    ZOOBREAK_BREAK     with a plan or a seed: stop before this event, in a debugger if there is one
//	-zoobreak.exact    ZOOBREAK_EXACT     fail unless guests repeat exactly, as under zoobreak test
//	-zoobreak.schedule ZOOBREAK_SCHEDULE  the order of goroutines, where they repeat exactly
//
// Owns: the entry points for go test, their flags, where plans of failures are kept, what a build server is told.
//
// Does not own: the simulation (sim/guest), or hunting (scenarios/campaign).
//
// May import: scenarios and its parts, sim/guest, checkers, reports. Not any client library: what a
// client says is recorded on the wire, so every version and fork can be tested.
//
// Start reading at: Hunt.
package zootest
