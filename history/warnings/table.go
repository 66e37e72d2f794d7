package warnings

import "github.com/zoobreak/zoobreak/history"

// Each group is sorted by kind. A kind is a released name, and no further row may have Level1.

var possibleBugs = []Row{
	{
		AssumptionBroken, MayBeBug, Level2, "Declarations turn off a check",
		"The declarations break an assumption of a rule, as when two puts have one item's name, so that rule cannot see a bug.",
		"Correct the declarations that the warning quotes, and run the test again.",
	},
	{
		history.DriverDied, MayBeBug, Level1, "Driver died",
		"The driver of a ready workload ended by itself, so its client library may not survive a fault.",
		`Catch the error and answer "unknown", or set fail_on_crash in the workload to get a finding.`,
	},
	{
		history.ErrorMayBeHidden, MayBeBug, Level1, "Error taken for a success",
		"A call or the final check counted as a success, but its output looks like an error.",
		"Make the exit code or the status of the call depend on its result.",
	},
	{
		Excused, MayBeBug, Level1, "Violation with an uncertain excuse",
		"A rule was violated, and the history shows a possible excuse but cannot prove it.",
		"Give the checker the evidence that the warning asks for, such as a lease, a token or more time.",
	},
	{
		ExitOnDisconnect, MayBeBug, Level1, "Exit with 0 on a lost connection",
		"A process exited with 0 when it lost ZooKeeper. The run restarted it, but many supervisors would not.",
		"Exit with another code, or make sure that production restarts the process after any exit.",
	},
	{
		FailureInDoubt, MayBeBug, Level1, "Failure of uncertain cause",
		"A program failed, and the history cannot tell a bug from a consequence of an injected fault or of being stopped.",
		"Read the quoted failure. Handle that error in the program, or accept the warning if it may fail there.",
	},
	{
		FindingUnrepeated, MayBeBug, Level1, "Finding that did not repeat",
		"A run had a finding, and the same plan passed when it ran again.",
		"Look for state that outlives a run, and run more seeds.",
	},
	{
		GaveUp, MayBeBug, Level1, "Program gave up",
		"A program stopped trying during a long outage or a late fault, which the test does not require it to survive.",
		"Let the program retry, or state the longest outage that it must survive.",
	},
	{
		HabitStopped, MayBeBug, Level2, "Habit stopped for good",
		"Something that the programs keep doing or holding without faults did not come back after the faults, in any process.",
		"Take it up again after an error, or accept the habit by its name if it may stop.",
	},
	{
		LibraryDefect, MayBeBug, Level1, "Known defect of a client library",
		"A rule was violated because of a known defect of the client library. That can happen in production too.",
		"Apply the workaround, or accept the defect by its name.",
	},
	{
		UnhandledException, MayBeBug, Level1, "Exception that nobody handled",
		"An exception ended a task, a callback, an exit handler or the main thread, or an assertion was only logged, and no exit code showed that.",
		"Fix its cause, or handle it where the work can be retried.",
	},
	{
		LoggedError, MayBeBug, Level1, "Programming error in the log",
		"Only with faults, a process logged a programming error, such as a null dereference, and went on.",
		"Fix it, because the interrupted code may have left its work undone.",
	},
	{
		history.OptionalRuleBroken, MayBeBug, Level1, "Optional rule violated",
		"A rule was violated that not every system promises, or a background thread crashed.",
		"Fix the program, or accept the rule if the system does not promise it.",
	},
	{
		PassesOnRetry, MayBeBug, Level2, "Test passes only on another attempt",
		"An existing test failed, and passed when its framework retried it, or when zoobreak ran it without other tests or a listener.",
		"Remove the retry to get a report of the first failure, or follow the warning. If that failure is harmless, accept the warning.",
	},
	{
		history.PIDFileRemoved, MayBeBug, Level1, "Restart blocked by a PID file",
		"A server could not start until a PID or lock file that a crash had left was removed.",
		"Remove that file before each start.",
	},
	{
		RetryStorm, MayBeBug, Level1, "Retries without a pause",
		"A process logged one error many times a second, and its calls or its words show that it was retrying.",
		"Wait longer after each failure.",
	},
	{
		SlowFailover, MayBeBug, Level1, "Session lost in a slow failover",
		"A client waited so long for the handshake of one silent server that the others expired its session.",
		"Limit each attempt to the session timeout divided by the number of servers, or accept the warning if losing a session is harmless.",
	},
	{
		UnreadableReply, MayBeBug, Level1, "Unexpected reply after a fault",
		"After a fault, a server sent a reply that the workload cannot interpret.",
		"Read the reply. If it is legitimate, describe it in the workload.",
	},
	{
		history.ValuesLate, MayBeBug, Level1, "Acknowledged values came late",
		"Acknowledged values appeared only after the settle time.",
		"If that is soon enough, raise the settle time.",
	},
	{
		WatchLeak, MayBeBug, Level1, "Watches pile up",
		"A client left a watch on a sequential node that is gone. The server keeps it until the session ends.",
		"Watch such a node with getData, which sets no watch if the node is missing.",
	},
}

var weaknesses = []Row{
	{
		AbortAccepted, Weakens, Lax, "Accepted finding ends its run",
		"An accepted finding, such as a panic, ended a run before its other rules were checked.",
		"Fix or avoid it, because it can hide other bugs.",
	},
	{
		AcceptanceExpired, Weakens, Lax, "Acceptance expired",
		"The last day of an entry in the file of acceptances has passed.",
		"Remove the entry, or give it a later day.",
	},
	{
		AcceptanceUnused, Weakens, Lax, "Acceptance not needed",
		"Nothing matched an accepted pattern, so it can only hide a future failure.",
		"Correct or remove the pattern.",
	},
	{
		history.ActionFailed, Weakens, Lax, "Action never succeeded",
		"The command of an operator's action failed every time.",
		"Read its output, and correct the command.",
	},
	{
		BugAccepted, Weakens, Lax, "Acceptance hides a bug",
		"A whole rule is accepted, and that covers a bug as well as the rule's limitations.",
		"Accept only the limitation, or the signature of the bug.",
	},
	{
		BuildInRun, Weakens, Lax, "Old build under test",
		"A build tool ran inside an old plan, in which it cannot see edits.",
		"Build before the replay, or hunt again.",
	},
	{
		CallsMisfit, Weakens, Lax, "Calls do not fit the workload",
		"With these calls, even a correct server can break the workload's rules.",
		"Change the call that the warning names.",
	},
	{
		CallsSuspect, Weakens, Lax, "Likely mistake in the calls",
		"A violation looks like a common mistake in the test's calls.",
		"Check the call that the warning names before you blame the server.",
	},
	{
		history.CannotShowLoss, Weakens, Lax, "Test cannot show a lost write",
		"The workload passes even if all servers lose their disks.",
		"Keep the data on the simulated disks of servers that faults hit.",
	},
	{
		CommandAlwaysFails, Weakens, Lax, "Command never succeeds",
		"A client's command or call always fails, so what depends on it is not tested.",
		"Check its arguments and its host in a run without faults.",
	},
	{
		DateTooEarly, Weakens, Lax, "Certificate not yet valid",
		"The simulated clocks start before a certificate was made.",
		"Set a later date in the scenario file.",
	},
	{
		DeclarationUnreadable, Weakens, Lax, "Unreadable declaration",
		"A program logged lines that look like declarations, but are not valid and were not checked.",
		"Correct the line that the warning quotes.",
	},
	{
		DeclarationsUnchecked, Weakens, Lax, "Declarations of a server not checked",
		"A server that does not use ZooKeeper declared leadership, a view or a registration.",
		"Make its role a client, or declare its leadership as a lock.",
	},
	{
		EndsEarly, Weakens, Lax, "Test ends before most faults",
		"In most runs the test ended within two virtual seconds, so few faults reached it.",
		"Repeat its work for ten seconds or more.",
	},
	{
		history.FailureIgnored, Weakens, Lax, "Script ignored a failure",
		"A command failed in the middle of a script, which went on and succeeded.",
		`Begin the script with "set -e".`,
	},
	{
		FaultUntested, Weakens, Lax, "Fault tested nothing",
		"Faults that the test asked for never fired, or never affected the program.",
		"Run more seeds, and keep the program working until it is told to stop.",
	},
	{
		FaultsOff, Weakens, Lax, "Faults turned off",
		"No fault was injected and no saved plan ran, as a setting asked.",
		"Remove that setting once the test works.",
	},
	{
		FileUnshared, Weakens, Lax, "File is not shared",
		"Several clients wrote one path, but each has its own host and its own copy.",
		"Keep shared data in ZooKeeper, in a server or in a volume.",
	},
	{
		HabitWeakened, Weakens, Lax, "Habit of fewer processes",
		"Soon after the faults, fewer processes had a habit than without faults, or a watch was not set again.",
		"Check whether a process has lost a loop, a node or a watch. If it only backs off, or its role has moved, accept the warning.",
	},
	{
		InputSuspect, Weakens, Lax, "Likely mistake in an input",
		"A scenario file or imported data is valid, but probably not what was meant.",
		"Correct the place that the warning names.",
	},
	{
		LockUnshared, Weakens, Lax, "Lock is not shared",
		"The clients seem to take different locks, so mutual exclusion is not tested.",
		"Give the lock one name, and keep it where all clients reach it.",
	},
	{
		LongOutageUntested, Weakens, Lax, "Long outage not tested",
		"A run with an outage of minutes took too much real time, so the recovery from such an outage was not tested.",
		"Let the program wait between its retries.",
	},
	{
		history.LossUnproven, Weakens, Lax, "Test may not show a lost write",
		"The system did not start on empty disks, so it is unknown whether the test would notice a lost write.",
		"Make init and setup work on empty disks.",
	},
	{
		history.NoDisk, Weakens, Lax, "Data outside a disk",
		"A finding followed a power loss that took files which were not on a simulated disk.",
		"Give the role a disk, and keep its data in /simdisk.",
	},
	{
		NoJavaDebugger, Weakens, Lax, "Debugger cannot attach",
		"A JVM listens for a debugger on the simulated network, where none can reach it.",
		"Remove the option, and debug a real replay.",
	},
	{
		NoThreadPoints, Weakens, Level2, "Threads delayed at few points",
		"Threads of a JVM could be delayed only when they woke up.",
		"Use a HotSpot JVM without a limit on its virtual memory.",
	},
	{
		NotSaved, Weakens, Lax, "Result not saved",
		"A plan or a report could not be written.",
		"Check the permissions and the free space of its folder.",
	},
	{
		NothingDeclared, Weakens, Lax, "Nothing declared",
		"The programs declared no lock, leader, view or property, so only assertions and the basic checks applied.",
		"Declare what the program promises, or add a property.",
	},
	{
		OutdatedCache, Weakens, Lax, "Cache may be outdated",
		"Files look older inside a run, so a program may trust an outdated cache.",
		"Delete or rebuild the cache.",
	},
	{
		PlanUntested, Weakens, Lax, "Saved plan tests nothing",
		"No test runs a saved plan, or its faults no longer meet the program.",
		"Rename or move the plan, or delete it and hunt again.",
	},
	{
		ProgramSkipped, Weakens, Lax, "Test skipped",
		"The test or one of its programs skipped itself, so its checks were not made.",
		"Provide what it lacks, or skip before the hunt begins.",
	},
	{
		PropertyDropped, Weakens, Lax, "Property never reached the hunt",
		"A program made a property, which works only as an option of the hunt.",
		"Pass it to Hunt, after the program.",
	},
	{
		PropertyUntested, Weakens, Lax, "Property not tested",
		"A property was never judged, or read only nodes that did not exist.",
		"Check that the program gets far enough to create those nodes, and then check their paths.",
	},
	{
		ReadinessUnchecked, Weakens, Lax, "Recovery not checked",
		"A server did not have to be ready again after the faults.",
		"Write a readiness check that succeeds whenever the server works.",
	},
	{
		ReplicaUnreadable, Weakens, Lax, "Replica not compared",
		"A server's answer cannot be read, so its content was not compared with that of the others.",
		"Read the answer. If it is a refusal, make the call report an error.",
	},
	{
		RunUndecided, Weakens, Lax, "Runs without a verdict",
		"Some runs met a limit of the simulator, or had nothing to check.",
		"Remove the cause that the warning names.",
	},
	{
		ServersUnreached, Weakens, Lax, "Servers never reached",
		"A program never connected to the simulated servers, so their faults did not reach it.",
		"Use the address that the test is given. Each process has its own localhost.",
	},
	{
		SettingIgnored, Weakens, Lax, "Setting has no effect",
		"A setting does not apply to this test.",
		"Correct or remove it.",
	},
	{
		StockServerDiffers, Weakens, Lax, "Stock server would refuse this",
		"A client relies on something that ZooKeeper's default configuration does not allow.",
		"Check the named setting in your zoo.cfg. If it allows this, accept the warning.",
	},
	{
		TestDiffers, Weakens, Lax, "Test differs in the simulator",
		"A part of a JUnit or pytest test, such as an argument, a fixture or a property, does not work in the simulator as it is written.",
		"Change the part that the warning names.",
	},
	{
		TimeLimit, Weakens, Lax, "Time limit reached",
		"A client that must finish was still running at its time limit.",
		"If it is only slow, raise the time limit.",
	},
	{
		ToolchainLimit, Weakens, Level2, "Limit of this build or machine",
		"With this runtime or these tools, a mode or a check cannot work, so a pass says nothing about it.",
		"Follow the warning. In Go, run the test with zoobreak test.",
	},
	{
		UnsyncedRename, Weakens, Lax, "Rename without a sync",
		"A program renamed a file without syncing its directory. The run assumed ext4, which keeps renames in order.",
		"To test with only what POSIX promises, give the role a strict disk.",
	},
	{
		VariableNotShared, Weakens, Lax, "Variable is not shared",
		"A Go test's program changes a captured or package variable, and its clients are processes, so no other client and no property sees that.",
		"Check the same with a declaration, a counter or a znode. If each client is meant to have its own, accept the warning.",
	},
	{
		VariantsAccepted, Weakens, Lax, "Acceptance covers several causes",
		"One accepted pattern matched failures with different causes, so it may hide more than you meant.",
		"Hunt without it and with keep-going, and look at each variant.",
	},
}

var notes = []Row{
	{
		NoClassArchive, Note, Lax, "No class-data archive",
		"A JVM starts without a class-data archive, which takes about twice as long.",
		"Check the jars of its class path.",
	},
	{
		OtherSessionTimeout, Note, Lax, "Other session timeout granted",
		"The servers granted another session timeout than a client asked for, as stock servers do outside 4 s to 40 s.",
		"If your servers have other limits, set them in the test.",
	},
}
