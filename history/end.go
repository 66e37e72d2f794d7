package history

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// End is what only the running process could see when a run ended. With it, every rule can be checked from the
// history alone. Histories of other systems, and those saved by earlier releases, have none.
type End struct {
	At clock.Instant `json:"at"`
	// Stopped says that the run was stopped on request, before its planned end.
	Stopped bool `json:"stopped,omitempty"`
	// Abort is why the run could not go on. It is nil if it could.
	Abort *Abort `json:"abort,omitempty"`
	// Panic is the first panic of a built-in client's program, with its stack.
	Panic string `json:"panic,omitempty"`
	// Unfinished lists the programs that had not returned, by client.
	Unfinished []Unfinished `json:"unfinished,omitempty"`
	// Limits are where guests depended on something that is not simulated. If one ended the run, it is the first.
	Limits []Limit `json:"limits,omitempty"`
	// Setup is the mistake in how a program is run that ended the run, if one did.
	Setup *SetupError `json:"setup,omitempty"`
	// DiedAtStart says that a program died in a way that would be a set-up error, had there been no fault before.
	DiedAtStart bool `json:"died_at_start,omitempty"`
	// NothingReadBack says that a workload read none of its values, or could not read a reply. That would be a set-up error,
	// had there been no fault.
	NothingReadBack bool `json:"nothing_read_back,omitempty"`
	// FailedLoad is about a role of clients that got only errors. It is a set-up error if a run without faults has it too.
	FailedLoad *SetupError `json:"failed_load,omitempty"`
	// LossConfirmed says that a server's reply had confirmed a command's write that was then lost.
	LossConfirmed bool `json:"loss_confirmed,omitempty"`
	// FilesLost lists the servers whose files a power loss has taken because they were not on a disk.
	FilesLost []FilesLost `json:"files_lost,omitempty"`
	// StorageErrors has at most one for each server that is a real process, in the order of the servers.
	StorageErrors []StorageError `json:"storage_errors,omitempty"`
	// BackgroundCrashes has the first crash of each kind below each real process, in the order of time.
	BackgroundCrashes []recorded.BackgroundCrash `json:"background_crashes,omitempty"`
	// ProvokedCrashes are those after a disk error, a request to stop or the like. Neither facts nor BackgroundCrashes have them.
	ProvokedCrashes []recorded.ProvokedCrash `json:"provoked_crashes,omitempty"`
	// EarlyStops are the clients that the simulator told to stop after the faults, while other processes ran on.
	EarlyStops []recorded.EarlyStop `json:"early_stops,omitempty"`
	// RepeatedErrors are those that a process logged many times a second. The history keeps too few lines to show them.
	RepeatedErrors []recorded.RepeatedError `json:"repeated_errors,omitempty"`
	// Uses has, by the number in Op.Client, the servers that a process depends on or has dialed. It is nil unless servers are real processes.
	Uses map[int][]int `json:"uses,omitempty"`
	// Warnings are what the simulator saw go wrong in the test itself.
	Warnings []Warning `json:"warnings,omitempty"`
	// HostNames has the names that a scenario file gives its hosts, by the number in Op.Client.
	HostNames map[int]string `json:"host_names,omitempty"`
}

// Complete reports whether the run reached its planned end. Only then can rules about the whole history be checked.
// A history without an End counts as complete.
func (e *End) Complete() bool { return e == nil || !e.Stopped && e.Abort == nil }

// Abort is a failure that ended a run.
type Abort struct {
	Kind    AbortKind `json:"kind"`
	Message string    `json:"message"`
	// Client is the guest that panicked, as in Op.Client. It is 0 for the probe, and if it is not known.
	Client int `json:"client,omitempty"`
}

// AbortKind is the kind of an Abort, and the id of the rule that it breaks.
type AbortKind string

// The kinds of Abort.
const (
	AssertionFailed AbortKind = "assertion"    // an assertion of a server or a built-in client
	TimeStuck       AbortKind = "stuck"        // virtual time could not advance
	BusyLoop        AbortKind = "busy-loop"    // the history has a Spinning fact
	NeedsTierB      AbortKind = "needs-tier-b" // a guest waited for a mutex in tier A, which breaks no rule
	LimitReached    AbortKind = "limit"        // the first of End.Limits, which breaks no rule
	SetupFailed     AbortKind = "setup"        // End.Setup, which breaks no rule
	GuestPanicked   AbortKind = "guest-panic"  // a guest's program
)

// Unfinished is a program that had not returned when the run ended.
type Unfinished struct {
	Client int `json:"client"`
	// Since is when it last began an operation of the plan, if that is known.
	Since clock.Instant `json:"since,omitempty"`
	// Down says that its process was not running.
	Down bool `json:"down,omitempty"`
	// Idle says that it was sleeping until its next operation of the plan was due, by its own clock.
	Idle bool `json:"idle,omitempty"`
	// Waits describes, for people, what its tasks were waiting for.
	Waits []string `json:"waits,omitempty"`
}
