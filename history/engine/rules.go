package engine

// Rules is how the simulator behaves for one plan. Each boolean names a former behavior, so the zero value is today's.
type Rules struct {
	Choices
	// Engine is the engine whose rules these are.
	Engine int
	// TrainingEngine draws the plan whose run shows which classes belong in a JVM's archive.
	TrainingEngine int

	// Files.
	ReadOnlyRealFiles   bool // files of the real machine cannot be changed, not even in the simulation
	RealDescriptorRange bool // real files have a range of descriptors to themselves, as if the real kernel had opened them
	NoPermissionChecks  bool // any user may use any file, give it to root, and become root
	SpecialEtcFiles     bool // /etc/hosts and its like are special files, which cannot be replaced
	NoRunDirectory      bool // /run is no file system of its own
	TmpOutlivesPower    bool // /tmp survives a power loss, and /dev/shm does not survive a restart
	MinimalProc         bool // /proc shows a process only itself, and few files
	AllSyncsCommitNames bool // on ext4 each kind of sync commits the journal, exactly up to the last change of its own file
	OrderedAppends      bool // on ext4 appended data is durable before the size that covers it
	ZerosAnywhere       bool // any sector that a real process has appended may be left as zeros, without a commit of the journal
	DatedCachedJars     bool // a jar in the cache of a build tool shows the time of its download
	UniformCheckout     bool // every project has the same name and PATH, and all its files have the same time and mode

	// Processes and time.
	FewerCalls             bool // some system calls and options are refused, or have no effect: see the overlay in package trap
	NoTerminals            bool // there are no pseudo-terminals
	NoRobustFutexes        bool // a thread that ends leaves its robust futexes locked
	RealSignals            bool // the real kernel sends signals and SIGCHLD, and no signal stops a process
	NoProcessorTime        bool // processor time is the time since the host started
	NoClockJitter          bool // each reading of a clock takes the same time
	RealProcessorCounters  bool // rdtsc and rdrand are not replaced
	SpinnersKeepRunning    bool // a thread that spins or yields in a loop is never parked
	GuestPollsTakeNoTime   bool // no virtual time passes for a Go guest that keeps reading the clock
	LoadingCountsAsPolling bool // a host that loads many real files rests as one that polls does
	LeakSanitizerRuns      bool // LSAN_OPTIONS is not set
	NoResourceLimits       bool // a run has no budget of memory, threads and disk space
	RelocatedArchives      bool // a JVM maps its class archive at an address of its own choice
	OnlyCyclesAreParked    bool // a loop without a system call is parked only if its state repeats
	UnfilteredMemoryCalls  bool // mincore and all flags of an anonymous mmap reach the real kernel
	RealGroups             bool // getgroups returns the groups of the real user, and setgroups has no effect
	RealUserAndPaths       bool // programs see the real user, capabilities and core, and the real paths, times, modes and order of files
	NullPointersIgnored    bool // a system call that must store its result at a null pointer succeeds
	ExitedClientsStay      bool // a client that exits because it has lost ZooKeeper is not restarted
	PytestHidesErrors      bool // an error that a client's own code logs under pytest is not in its output
	NoAuxiliaryVector      bool // neither prctl nor /proc gives the auxiliary vector, and its AT_EXECFN may be the resolved path
	IdenticalHosts         bool // all hosts have the same clocks, process ids and ports, and a Go guest keeps its boot id

	// BasicContainers: an image's SHELL, its VOLUMEs below a bind mount and the modes of configs have no effect. Nothing answers
	// at 127.0.0.11, init makes no process 1, and a shell is stopped with SIGTERM whatever the stop signal is.
	BasicContainers bool
	WritableMounts  bool // a container can change a mount that is marked read-only

	// JVMOptionsInEnvironment passes our options in JAVA_TOOL_OPTIONS. Only a JVM that is a role's command, or runs in a container,
	// has a class-data archive, which ends at the first directory of its class path.
	JVMOptionsInEnvironment bool

	UnrelocatedArchives bool // Java 17 to 20 crashes when it links an archived class with subroutines
	UnrehearsedJVMs     bool // the JVM of a JUnit test compiles nothing ahead of the snapshot
	RehearsedSelectors  bool // that JVM opens a selector before the test can configure the network, unless its class path names such a setting
	WholeSpringArchives bool // the archive of a module has all classes of Spring Boot and of the libraries that come with it
	SmallModuleArchives bool // a JUnit test whose jars have over 6,000 classes has an archive of its own
	ArchivePerTest      bool // each JUnit test has the class-data archive of a training run of its own
	EditsKeepPath       bool // a plan shows its saved PATH even after an edit, and so shares no start-up with the seeds
	TriggersInStartup   bool // a request triggers its fault before the start-up ends, and not just after that in the same instant
	// SpinningUnnoticed schedules a thread that polls without ever waiting like any other, although it is recorded.
	SpinningUnnoticed bool
	// NarrowDelays finds the user's code by names alone, seldom lets the delays of threads overlap, and gives virtual threads one carrier.
	NarrowDelays bool
	// NewPythonsUnread delays the threads of CPython 3.15 and later like those of an unknown runtime.
	NewPythonsUnread bool
	// TestSetsByName spares the writes of a source set only if its name says that it has tests.
	TestSetsByName bool
	// CollectionsTakeNoTime lets a Java loop that allocates collect garbage any number of times without virtual time passing.
	CollectionsTakeNoTime bool
	// ChecksumsIgnored replaces the real paths in a settings file even if the project has a checksum of that file.
	ChecksumsIgnored bool
	// UrgentDataUnnoticed records no limit when a program sends urgent data.
	UrgentDataUnnoticed bool
	// ClassesBySpelling groups ZooKeeper requests by the spelling of their paths alone, and makes all multis one class.
	ClassesBySpelling bool
	// WordsBesideIDsStay takes each series of letters for a word of a class, if the node's name has a number too.
	WordsBesideIDsStay bool
	// PingsPassHolds lets a guest's pings overtake its delayed request, which can then wait for longer than a session.
	PingsPassHolds bool
	// BackoffOnlyInClusters gives clients of ZooKeeper no more time to recover after a long outage.
	BackoffOnlyInClusters bool
	// LostMessagesArrive lets through the ZooKeeper request or reply of a real process that a reset is meant to lose.
	LostMessagesArrive bool

	// The clients of a Go test that are processes.
	GoClientsLoseFiles  bool // each incarnation has new temporary directories, and a power loss empties /tmp
	GoSetupUnchecked    bool // a failure before Hunt is ignored, and an exit with 0 before it is a crash like any other
	GoLoopsUnnoticed    bool // a goroutine that spins does not end the run
	GoClientsExpand     bool // ${NAME} in their arguments and variables is replaced, as in a scenario file
	GoClientsNeedNonPIE bool // the runtime of a position-independent test binary is not read

	// The guests that are Go functions.
	GuestsUseRealFiles     bool // one without a disk reads and changes the files of the real machine
	VariablesExcuseNothing bool // a failure stands although it needs a package variable that real processes would not share
	ExitsEndTheWorker      bool // os.Exit in a client ends the process of the simulator

	// The containers.
	LongComposeGrace      bool // a service of Compose has the grace period of Kubernetes
	ShellsPassSignalsOn   bool // if process 1 is a shell, all processes get the stop signal, and without a handler process 1 dies of it
	UpgradeKeepsContainer bool // another image inherits the files and the host name of the former one

	// ExitsExcusedByTime restarts a client that exits soon after a new session, whatever reason it gives. One that exits at a
	// ping without an answer is not restarted.
	// No client is restarted if ZooKeeper runs beside the user's servers.
	ExitsExcusedByTime bool
	// SilentReplicasPass leaves a server out of the comparison of replicas if it answers no read, although it is no standby.
	SilentReplicasPass bool

	// ParentsHaveData gives the data "0" to the nodes that the background writer creates above its own.
	ParentsHaveData bool

	// EtcdSnapshotsUnsynced leaves it to etcd to sync a received database, in the cluster that examples/etcd has for users' clients.
	EtcdSnapshotsUnsynced bool

	// The network.
	BasicSockets    bool // sockets have few options, requests and statistics, and there is no syslog
	StoppedResolve  bool // the names of a Compose service resolve after it has stopped
	SharedHostNames bool // the simulator's own hosts keep their names even if a role of servers has the same

	// Drawing a plan, and the phases of its run.
	NoRoots              bool // plans share no start-up
	NoRootsForGoClients  bool // nor do those with Go clients of real servers
	NoReadiness          bool // clients and faults do not wait until the system is ready, and no role must finish
	ServersAreOneGroup   bool // faults select among all servers, whatever their roles
	FixedDefaultDuration bool // the default duration does not follow the session timeout
	BlankPIDFilesStay    bool // nobody removes the blank PID file that keeps a server from starting after a crash
	UnorderedRestarts    bool // after a power loss all roles start at once, whatever they depend on
	ServersAwaitNoLocks  bool // a run ends although a server waits for a lock that has no holder
	EnsembleIsUnobserved bool // nothing beside a user's servers counts as a client of ZooKeeper
	NoTTLForGoGuests     bool // the built-in servers have TTL nodes only if some guest is a real process
	NoFourLetterWords    bool // the built-in servers answer only isro
	FewerHoldRules       bool // a process holds one lock at a time, leaders may overlap, and only declared waiters count
	BroadWaits           bool // an unrelated lock, node or kill ends the wait for a stall or a deposed holder, and no leaked permit is awaited
	AwaitsDeadRoles      bool // a run waits a minute for a late recovery although no server of a role will start again
	NoTestCleanups       bool // what a Go guest gives to t.Cleanup never runs
	GuestsAreNeverSlow   bool // slowcpu does not fire on a guest
	NoFinalServerChecks  bool // servers that exit repeatedly, or recover late, are not examined at the end
	PythonStacksOnAbort  bool // Python is asked for its stacks with SIGABRT, which ends a worker of gunicorn
	CrashLoopsStayDown   bool // a server that has exited too often during the faults is not restarted after them
	LeaksUnawaited       bool // a run does not wait to see whether connections leak
	RecoveryIsEstimated  bool // the supervisor watches no server and traces no exit to a fault: see Policy.Estimates in its package

	// SilenceUnawaited records the start of an attempt only after a failure. A run waits neither for a call that stays open, nor
	// for calls that have ceased, nor for a hold that starves its waiters.
	SilenceUnawaited bool
	// WaitsOnlyIfStrict makes those waits only in a test with strict=2.
	WaitsOnlyIfStrict bool
	// ShortPatience gives attempts, reconnects and the habits of a busy program less time than a long backoff takes. A run waits
	// neither for a habit that a similar path has replaced, nor for one silent process, nor for a condition that has relapsed.
	ShortPatience bool

	// The ready workloads.
	CloseErrorsIgnored   bool // a storage engine whose Close has failed is opened again in the same process
	CasErrorsAreRefusals bool // an HTTP reply with an error in place of the field matched counts as a failed comparison
	ShortFinalRead       bool // missing values count as lost after half of settle, and each empty poll interrupts a drain
	ShortRedelivery      bool // the wait for a queue's missing values ends once it has cost as much as the run before it
	AwaitsOverwritten    bool // a log's final read waits for late entries even if another append has taken the offset of one
	FinalReadAtOneServer bool // the contents of the servers are not compared
	UniformOperations    bool // every run overwrites all keys at one rate, and reads a set only after the faults

	// LaxCallsAndCompose has the former readings of HTTP, Redis and Compose. 202 acknowledges, a 302 may repeat a write at the same
	// server, no Accept-Encoding is sent, SET's option GET is ignored, and calls that cannot fit their workload are made.
	// A service with a port is restarted after an exit with 0, and neither restarts nor health checks have a limit of retries.
	LaxCallsAndCompose bool
	// DoubtedStatusesFail makes an error of each 202 to a call that has had another success, and of each 302 that may lead to the same server.
	DoubtedStatusesFail bool
	// LaxStatements lets an older value stand after a declaration that cannot be read, and awaits no property that a program
	// which must finish first states after the faults.
	LaxStatements bool

	// What is read from programs.
	GoWaitersUnasked     bool // a Go client that waits is not asked for its stack
	NoAntithesisSDK      bool // the output of the Antithesis SDKs is not read
	DroppedAssertions    bool // an SDK's record must be strict JSON with booleans to count as a declaration
	NoLoggedDeclarations bool // a declaration after a logger's prefix is ordinary output
	UnnamedGaps          bool // a call that fails as on an older kernel is not recorded
	CoarseRefusals       bool // trying io_uring beside epoll can explain a death, and a unix socket of another host is no refusal
	OneLimitPerSuite     bool // a test runner gets no more time when a test has passed
	NoStartFailures      bool // a program that exits before it has done anything has crashed, and is no set-up error
	FirstWordIsLevel     bool // the line that a signature quotes is chosen by the first word like a level, even in the name of a thread
	FuturesUnwatched     bool // no probes are put into a JVM's futures
	FixedPropertyTimes   bool // the setting settle gives the properties of real processes no more time, and an absent minority adds a back-off to each recovery
	SettleHidesExpected  bool // the setting settle also lengthens the time of a rule whose violation the test expects
	NoWaitForConsumers   bool // a run does not wait for a consumer that has yet to show itself
	FewerLogLevels       bool // the line that a signature quotes is chosen without the levels of nginx, pino, .NET and others

	// The settings of ZooKeeper's servers.
	ShortSessions   bool // servers grant at most 10 s, unless they run beside a user's, and their knob can only lower that
	IgnoredSettings bool // servers have modes only for raw clients, and Apache's have no knobs beside a user's servers
	ShortConf       bool // the answer to conf lacks the lines about elections and the directories' sizes
	NoLocalAddress  bool // localhost:2181 does not lead a client to them

	// Apache ZooKeeper's servers.
	FewerKnownCauses  bool // damage to a server's files is not traced, and signatures name fewer known bugs
	NoEpochRepair     bool // a server's epoch files are not repaired before it restarts
	SnapshotSizeLimit bool // a DIFF from log files is limited by the size of the snapshot
}

// Choices are the rules that a plan states in fields of its own. They depend on its scenario, and scenarios.Plan describes them.
type Choices struct {
	TimeZone                         string
	FromReady, DurableSetup, LeanJVM bool
	NoZeroTails, UnorderedAppends    bool
	LocalServer                      bool
}
