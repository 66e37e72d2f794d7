// Package zootest tests your coordination code under injected faults, from go test. It needs no server and no network.
//
// # A first test
//
// [Hunt] runs a function as several clients of a simulated ZooKeeper ensemble, with any client library:
//
//	func TestLock(t *testing.T) {
//		zootest.Hunt(t, zootest.World{Clients: 3}, func(p *zootest.Process) {
//			conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
//			if err != nil {
//				return
//			}
//			defer conn.Close()
//			lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
//			for p.Running() && lock.Lock() == nil {
//				p.Acquired(0)
//				time.Sleep(time.Second) // virtual time
//				p.Released()
//				lock.Unlock()
//			}
//		})
//	}
//
// Each of 100 seeds draws a plan of faults, and checkers examine the history of its run. If a rule is violated, the test
// fails with a timeline, and saves a shrunk plan under testdata/zoobreak. Commit that plan: it runs first from then on.
//
// The runs happen in a copy of the test binary, which Hunt builds on a deterministic runtime and keeps in the user's cache. There
// the seed also schedules goroutines, and clients can be killed and paused. The first build compiles the standard library again.
//
// The clients share one process. On Linux each gets its own where that matters: after a kill, if the runs change a package
// variable of your module, and in all runs, if a library's state needs that. Clients that share a captured variable are never split.
//
// # What a program calls
//
// A program declares what it believes, and the checkers compare that with what happened. Most need only these methods of
// [Process]:
//
//	p.Servers(), p.Dial              reach the servers
//	p.Running(), p.Context()         work until these end, and then return
//	p.Printf(format, args...)        add a line to the timeline
//	p.Acquiring(lock)                it waits for a lock,
//	p.Acquired(token), p.Released()  and holds it between these; 0 is no fencing token
//	p.Leading(path)                  it leads an election,
//	p.NotLeading(path)               until this
//	p.View(path, data)               what a watcher believes; see Writes
//	p.Registered(path)               its ephemeral node exists
//	p.Counter(name)                  a database that shows lost updates
//
// For a barrier start at Arrived, for a queue at Enqueuing, and for a server at Listen, Dir and Leads. A call of t.Error
// is a finding too. To read about a method, or without its name to list all:
//
//	go doc github.com/zoobreak/zoobreak/sim/guest.Process.Acquired
//
// Programs run in worker processes, so the test does not see what they assign to captured variables.
//
// # Other libraries
//
// [Linearizable] checks the calls that [Record] records against your Porcupine model. Package zoorapid draws each client's
// operations with rapid. Assertions of testify work as usual, and with -race a data race is a finding.
//
// # Other servers
//
// [HuntCluster] runs your own Go servers or a storage engine, and a [Workload] supplies their clients and checks.
// [HuntScenario] runs any scenario, such as Go clients of the PostgreSQL or the containers in a scenario file: see
// [github.com/zoobreak/zoobreak/scenarios/spec.ReadWithClients].
//
// # Options
//
//   - Faults: [NoFaults], [Without], [Kinds], [Faults], [SlowThreads], and the fields of [World].
//   - Checks: [AllChecks], and [Judge] with a [Promise] or another checker.
//   - Known findings: [Accept] and [Expect].
//   - Effort: [Seeds], [KeepGoing] and [Workers].
//
// # Flags
//
// Each flag has an environment variable, such as ZOOBREAK_KEEP_GOING=1. Use those with go test ./..., because packages
// that do not import zootest reject the flags.
//
//	-zoobreak.seed        one seed
//	-zoobreak.seeds       a range of seeds, first..last
//	-zoobreak.for         new seeds for this long, such as 10m; add -count=1, or a pass is cached
//	-zoobreak.plan        one plan: a file, or the zb1: line that a failure prints
//	-zoobreak.no-faults   no faults and no saved plans, to try the test itself
//	-zoobreak.no-neighbors  run only the exact saved plans, and no plans near them
//	-zoobreak.keep-going  continue after the first finding
//	-zoobreak.workers     the number of worker processes
//	-zoobreak.verbose     with -v: all counts of a pass, and the page of its hunt
//	-zoobreak.report      with a seed or a plan: write its report and plots, even if it passes
//	-zoobreak.out         the directory for reports
//	-zoobreak.shrink      the runs to spend on searching for a smaller plan (default: the work of about 20 seeds);
//	                      0 leaves each plan as it was found
//	-zoobreak.strategy    a search strategy, such as portfolio; seeds are then run numbers
//	-zoobreak.break       with a plan or a seed: stop before this event, in the debugger if attached
//	-zoobreak.processes   true or false: whether each client has a process of its own, in all seeds
//	-zoobreak.exact       fail unless runs are deterministic
//	-zoobreak.schedule    the goroutine order
package zootest

// Owns: the entry points for go test, their flags, the saved plans of tests, and annotations for CI.
//
// Does not own: the simulation (sim/guest), or hunting (hunt).
//
// May import: scenarios and its parts, sim/guest, checkers, reports. No client library: requests are recorded from the
// bytes on the connection, so every version and fork can be tested.
//
// Start reading at: Hunt.
