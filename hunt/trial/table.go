package trial

// Purpose says why a run is made, and how. The zero value of each field is the usual case.
type Purpose struct {
	Name    string // under which verbose output and JSON count its runs
	Process Process
	Reuse   Reuse
	// Paid says that the finding's budget is charged, also for an earlier result, so that shrinking is alike in any hunt.
	// A hunt pays for its search as it takes each seed, because only that order is the same with any number of workers.
	Paid   bool
	Late   Halt // the set of the halts after which such a trial may still begin
	Follow Follow
}

// finishes is for the runs that complete a result which is under way.
const finishes = OutOfTime | Interrupted

// The table of purposes. docs/reference/hunts.md says what each is for.
var (
	Search   = Purpose{Name: "search", Late: finishes}
	Observe  = Purpose{Name: "observe", Late: finishes, Reuse: Always}
	Repeat   = Purpose{Name: "repeat", Late: finishes, Reuse: IfExact} // judges an observing run that has failed
	Draw     = Purpose{Name: "draw", Late: finishes, Follow: Nothing}
	Baseline = Purpose{Name: "baseline", Late: finishes}
	Canary   = Purpose{Name: "canary", Late: OutOfTime} // a test that is short of time still passes, so it needs its canary
	Erase    = Purpose{Name: "erase", Follow: Nothing}

	Shrink  = Purpose{Name: "shrink", Reuse: IfExact, Paid: true}
	Inspect = Purpose{Name: "inspect"}
	Premise = Purpose{Name: "premise", Reuse: Always}
	Replay  = Purpose{Name: "replay", Process: NewProcess, Reuse: IfExact, Paid: true, Late: Interrupted} // gives the timeline
	Confirm = Purpose{Name: "confirm", Paid: true}
	Sites   = Purpose{Name: "sites", Process: NewProcess, Reuse: IfExact}
	Explain = Purpose{Name: "explain", Process: CleanProcess, Reuse: Always}
	Variant = Purpose{Name: "variant"}

	Saved    = Purpose{Name: "saved", Late: finishes}
	Neighbor = Purpose{Name: "neighbor"}

	Audit      = Purpose{Name: "audit", Process: NewProcess, Follow: Controls, Late: finishes}
	FinalAudit = Purpose{Name: "final-audit", Process: NewProcess, Follow: Controls}
	Defect     = Purpose{Name: "defect", Process: NewProcess, Follow: Controls, Late: finishes}
	Control    = Purpose{Name: "control", Process: NewProcess, Follow: Nothing, Late: finishes}
	Rerun      = Purpose{Name: "control", Follow: Nothing, Late: finishes}                                        // answers the judge in its first stage
	AwaitExit  = Purpose{Name: "control", Follow: Nothing, Late: finishes, Process: CleanProcess}                 // waits for an exit, in place of SIGKILL
	OneVersion = Purpose{Name: "version", Follow: Nothing, Late: finishes, Process: CleanProcess, Reuse: IfExact} // the same deploy, with one version or no surge
	Habits     = Purpose{Name: "habits", Process: CleanProcess, Reuse: Always, Follow: Nothing, Late: finishes}
	Probe      = Purpose{Name: "probe", Process: NewProcess, Follow: Nothing, Late: finishes}

	Direct = Purpose{Name: "direct"} // see New
)

// Process says where a trial runs.
type Process uint8

// The values of Process.
const (
	AnyProcess   Process = iota
	CleanProcess         // one without the state of earlier runs; real processes leave none in a worker
	NewProcess           // one that has run nothing, and has no snapshot
)

// Reuse says when the result of an earlier trial with the same plan may answer.
type Reuse uint8

// The values of Reuse.
const (
	NoReuse Reuse = iota
	IfExact       // if the plan is deterministic
	Always        // one sample is all that its purpose needs
)

// Follow says which further runs a result may get. Each value includes the later ones.
type Follow uint8

// The values of Follow.
const (
	Audits Follow = iota
	Controls
	Nothing
)
