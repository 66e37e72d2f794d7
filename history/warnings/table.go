package warnings

import "github.com/zoobreak/zoobreak/history"

// Each list is sorted by kind.

// findings have evidence that the program did wrong. In a run they become findings, with a plan.
var findings = []Row{
	{
		Kind: FindingUnrepeated, Result: Finding, OfProgram: true, Title: "Finding that did not repeat",
		Meaning: "A run had a finding, and the same plan passed when it ran again.",
		Remedy:  "Look for state that outlives a run, and run more seeds.",
	},
	{
		Kind: HabitStopped, Result: Finding, OfProgram: true, Title: "Habit stopped for good",
		Meaning: "Something that the programs keep doing or holding without faults did not come back after the faults.",
		Remedy:  "Take it up again after an error, or accept the habit by its name if it may stop.",
	},
	{
		Kind: LibraryDefect, Result: Finding, OfProgram: true, Title: "Known defect of a client library",
		Meaning: "A rule was violated because of a known defect of the client library. That can happen in production too.",
		Remedy:  "Apply the workaround, or accept the defect by its name.",
	},
	{
		Kind: LoggedError, Result: Finding, OfProgram: true, Title: "Programming error in the log",
		Meaning: "Only with faults, a process logged a programming error, such as a null dereference, and went on without saying that it retries.",
		Remedy:  "Fix it, because the interrupted code may have left its work undone.",
	},
	{
		Kind: PassesOnRetry, Result: Finding, OfProgram: true, Title: "Test passes only on another attempt",
		Meaning: "An existing test failed, and passed when its framework retried it.",
		Remedy:  "Remove the retry to get a report of the first failure. If that failure is harmless, accept the warning.",
	},
	{
		Kind: history.PIDFileRemoved, Result: Finding, OfProgram: true, Title: "Restart blocked by a PID file",
		Meaning: "A server could not start until a PID or lock file that a crash had left was removed.",
		Remedy:  "Remove that file before each start.",
	},
	{
		Kind: RetryStorm, Result: Finding, OfProgram: true, Title: "Retries without a pause",
		Meaning: "A process logged one error many times a second, and its calls or its words show that it was retrying without a pause.",
		Remedy:  "Wait longer after each failure.",
	},
	{
		Kind: UnhandledException, Result: Finding, OfProgram: true, Title: "Exception that nobody handled",
		Meaning: "An exception ended a task, a callback, an exit handler or the main thread, or an assertion was only logged, and no exit code showed that.",
		Remedy:  "Fix its cause, or handle it where the work can be retried.",
	},
}

// blindSpots say that the test did not look at what it declared or asked for.
var blindSpots = []Row{
	{
		Kind: AssumptionBroken, Result: NoVerdict, Title: "Declarations turn off a check",
		Meaning:  "The declarations break an assumption of a rule, as when two puts have one item's name, so that rule checks nothing.",
		Remedy:   "Correct the declarations that the warning quotes, and run the test again.",
		Formerly: []history.WarningKind{"declarations-unchecked"},
	},
	{
		Kind: CallsMisfit, Result: NoVerdict, Title: "Calls do not fit the workload",
		Meaning:  "With these calls, even a correct server can break the workload's rules, or its answers cannot be compared.",
		Remedy:   "Change the call that the warning names.",
		Formerly: []history.WarningKind{"replica-unreadable"},
	},
	{
		Kind: history.CannotShowLoss, Result: NoVerdict, Title: "Test cannot show a lost write",
		Meaning: "The workload passes even if all servers lose their disks.",
		Remedy:  "Keep the data on the simulated disks of servers that faults hit.",
	},
	{
		Kind: CommandAlwaysFails, Result: NoVerdict, Title: "Command never succeeds",
		Meaning:  "A client's command or call, or an operator's action, always fails, so what depends on it is not tested.",
		Remedy:   "Check its arguments and its host in a run without faults.",
		Formerly: []history.WarningKind{"action-failed"},
	},
	{
		Kind: DeclarationUnreadable, Result: NoVerdict, Title: "Unreadable declaration",
		Meaning: "A program logged lines that look like declarations, but are not valid and were not checked.",
		Remedy:  "Correct the line that the warning quotes.",
	},
	{
		Kind: history.DriverDied, Result: NoVerdict, OfProgram: true, Title: "Driver died",
		Meaning: "The driver of a ready workload ended by itself, so its client library may not survive a fault.",
		Remedy:  `Catch the error and answer "unknown", or set fail_on_crash in the workload to get a finding.`,
	},
	{
		Kind: history.ErrorMayBeHidden, Result: NoVerdict, OfProgram: true, Title: "Error taken for a success",
		Meaning: "A call or a check counted as a success, but its output looks like an error, or its script has dropped a failure.",
		Remedy:  "Make the exit code or the status of the call depend on its result.",
	},
	{
		Kind: FaultUntested, Result: NoVerdict, Title: "Fault tested nothing",
		Meaning: "Faults that the test asked for never fired, or the test cannot start twice, so its clients were not killed.",
		Remedy:  "Run more seeds, and keep the program working until it is told to stop.",
	},
	{
		Kind: LockUnshared, Result: NoVerdict, Title: "Lock is not shared",
		Meaning: "Nobody competed for a lock, and the test does not state its number of clients.",
		Remedy:  "Give the lock one name, keep it where all clients reach it, and state the number of clients.",
	},
	{
		Kind: PropertyUntested, Result: NoVerdict, Title: "Property not tested",
		Meaning:  "A property was never judged, or it read only missing nodes while a similar path existed or nothing was written.",
		Remedy:   "Correct its paths, pass it to the hunt, and check that the program gets far enough to create those nodes.",
		Formerly: []history.WarningKind{"property-dropped"},
	},
	{
		Kind: ReadinessUnchecked, Result: NoVerdict, Title: "Recovery not checked",
		Meaning: "A server did not have to be ready again after the faults.",
		Remedy:  "Write a readiness check that succeeds whenever the server works.",
	},
	{
		Kind: RunUndecided, Result: NoVerdict, Title: "Runs without a verdict",
		Meaning: "All seeds, or over a tenth of them and at least three, met a limit of the simulator or had nothing to check.",
		Remedy:  "Remove the cause that the warning names.",
	},
	{
		Kind: ServersUnreached, Result: NoVerdict, Title: "Servers never reached",
		Meaning: "Clients tried to reach a server and none did, so the servers' faults did not reach them.",
		Remedy:  "Use the address that the test is given. Each process has its own localhost.",
	},
	{
		Kind: ToolchainLimit, Result: NoVerdict, Title: "Mode cannot run here",
		Meaning:  "A mode or a way of running that the test asked for cannot work with this runtime or these tools.",
		Remedy:   "Follow the warning.",
		Formerly: []history.WarningKind{"no-thread-points", "setting-ignored"},
	},
	{
		Kind: UnreadableReply, Result: NoVerdict, OfProgram: true, Title: "Unexpected reply after a fault",
		Meaning: "After a fault, a server sent a reply that the workload cannot interpret.",
		Remedy:  "Read the reply. If it is legitimate, describe it in the workload.",
	},
	{
		Kind: VariableNotShared, Result: NoVerdict, Title: "Variable is not shared",
		Meaning: "A Go test's program changes a captured or package variable, and its clients are processes, so no other client and no property sees that.",
		Remedy:  "Check the same with a declaration, a counter or a znode. If each client is meant to have its own, accept the warning.",
	},
}

// notes need no attention.
var notes = []Row{
	{
		Kind: AcceptanceUnused, Result: Note, Title: "Acceptance not needed",
		Meaning:  "Nothing matched an accepted pattern, or its last day has passed.",
		Remedy:   "Correct or remove the pattern.",
		Formerly: []history.WarningKind{"acceptance-expired"},
	},
	{
		Kind: BugAccepted, Result: Note, Title: "Acceptance hides a bug",
		Meaning:  "An acceptance covers a whole rule, several causes, or a finding that ends its run, so it may hide more than you meant.",
		Remedy:   "Accept only the limitation or the signature. Hunt once without it and with keep-going to see what it hides.",
		Formerly: []history.WarningKind{"abort-accepted", "variants-accepted"},
	},
	{
		Kind: Excused, Result: Note, OfProgram: true, Title: "Violation with an uncertain excuse",
		Meaning: "A rule was violated, and the history shows a possible excuse but cannot prove it.",
		Remedy:  "Give the checker the evidence that the warning asks for, such as a lease, a token or more time.",
	},
	{
		Kind: ExitOnDisconnect, Result: Note, OfProgram: true, Title: "Exit with 0 on a lost connection",
		Meaning: "A process exited with 0 when it lost ZooKeeper. The run restarted it, but many supervisors would not.",
		Remedy:  "Exit with another code, or make sure that production restarts the process after any exit.",
	},
	{
		Kind: FailureInDoubt, Result: Note, OfProgram: true, Title: "Failure of uncertain cause",
		Meaning: "A program failed while it was being stopped, or after it had failed already, so that may only be a consequence.",
		Remedy:  "Read the quoted failure. Handle that error in the program, or accept the warning if it may fail there.",
	},
	{
		Kind: FaultsOff, Result: Note, Title: "Faults turned off",
		Meaning: "No fault was injected and no saved plan ran, as a setting asked.",
		Remedy:  "Remove that setting once the test works.",
	},
	{
		Kind: GaveUp, Result: Note, OfProgram: true, Title: "Program gave up",
		Meaning: "A program stopped trying during a long outage or a late fault, which the test does not require it to survive.",
		Remedy:  "Let the program retry, or state the longest outage that it must survive.",
	},
	{
		Kind: HabitWeakened, Result: Note, Title: "Habit of fewer processes",
		Meaning: "Soon after the faults, fewer processes had a habit than without faults, or a watch was not set again.",
		Remedy:  "Check whether a process has lost a loop, a node or a watch. If it only backs off, or its role has moved, accept the warning.",
	},
	{
		Kind: InputSuspect, Result: Note, Title: "Likely mistake in an input",
		Meaning:  "A scenario file, a call, a script or imported data is valid, but probably not what was meant.",
		Remedy:   "Correct the place that the warning names.",
		Formerly: []history.WarningKind{"calls-suspect", "date-too-early", "failure-ignored", "file-unshared", "lock-unshared", "no-disk", "outdated-cache", "time-limit"},
	},
	{
		Kind: MachineLimit, Result: Note, Title: "Limit of this machine",
		Meaning:  "Something that the test did not ask for does not work here, such as a class-data archive, a debugger or saving a report.",
		Remedy:   "Follow the warning if you need it.",
		Formerly: []history.WarningKind{"no-class-archive", "no-java-debugger", "not-saved", "toolchain-limit"},
	},
	{
		Kind: NothingDeclared, Result: Note, Title: "Nothing declared",
		Meaning: "The programs declared no lock, leader, view or property, so only assertions and the basic checks applied.",
		Remedy:  "Declare what the program promises, or add a property.",
	},
	{
		Kind: history.OptionalRuleBroken, Result: Note, OfProgram: true, Title: "Optional rule violated",
		Meaning: "A rule was violated that not every system promises, such as HERD.",
		Remedy:  "If the system promises it, fix the program, and set checks to all.",
	},
	{
		Kind: PartlyTested, Result: Note, Title: "Test reached only a part",
		Meaning: "Some faults missed, a part of a property was not reached, or a few runs have no verdict.",
		Remedy:  "Follow the warning to test that part too.",
		Formerly: []history.WarningKind{
			"ends-early", "fault-untested", "long-outage-untested", "loss-unproven", "property-untested",
			"readiness-unchecked", "run-undecided", "unsynced-rename", "variable-not-shared",
		},
	},
	{
		Kind: PlanUntested, Result: Note, Title: "Saved plan tests nothing",
		Meaning: "No test runs a saved plan, or its faults no longer meet the program.",
		Remedy:  "Rename or move the plan, or delete it and hunt again.",
	},
	{
		Kind: ProgramSkipped, Result: Note, Title: "Test skipped",
		Meaning: "The test or one of its programs skipped itself, so its checks were not made.",
		Remedy:  "Provide what it lacks, or skip before the hunt begins.",
	},
	{
		Kind: SettingIgnored, Result: Note, Title: "Setting has no effect",
		Meaning: "A setting does not apply to this test.",
		Remedy:  "Correct or remove it.",
	},
	{
		Kind: SlowFailover, Result: Note, OfProgram: true, Title: "Session lost in a slow failover",
		Meaning:  "A client waited so long for the handshake of one silent server that the others expired its session.",
		Remedy:   "Limit each attempt to the session timeout divided by the number of servers, or accept the warning if losing a session is harmless.",
		Formerly: []history.WarningKind{"library-defect"},
	},
	{
		Kind: StockServerDiffers, Result: Note, Title: "Stock server would differ",
		Meaning:  "A client relies on something that ZooKeeper's default configuration does not allow, or was granted another session timeout.",
		Remedy:   "Check the named setting in your zoo.cfg. If it allows this, accept the warning.",
		Formerly: []history.WarningKind{"other-session-timeout"},
	},
	{
		Kind: TestDiffers, Result: Note, Title: "Test differs in the simulator",
		Meaning:  "A part of a test, such as an argument, a fixture, a property or a build step, does not work in the simulator as it is written.",
		Remedy:   "Change the part that the warning names.",
		Formerly: []history.WarningKind{"build-in-run"},
	},
	{
		Kind: history.ValuesLate, Result: Note, OfProgram: true, Title: "Acknowledged values came late",
		Meaning: "Acknowledged values appeared only after the settle time.",
		Remedy:  "If that is soon enough, raise the settle time.",
	},
	{
		Kind: WatchLeak, Result: Note, OfProgram: true, Title: "Watches pile up",
		Meaning: "A client left a watch on a sequential node that is gone. The server keeps it until the session ends.",
		Remedy:  "Watch such a node with getData, which sets no watch if the node is missing.",
	},
}
