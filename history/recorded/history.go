package recorded

import "github.com/zoobreak/zoobreak/clock"

// Absence describes a server that another one needed, and had to do without.
type Absence struct {
	Server int `json:"server"`
	// How is "refused", "unresolved", "down", "unreachable", "starting", or "disturbed" if a fault has only hit it earlier.
	How string `json:"how"`
	// AtStart says that the other server has had no use of it since its own restart.
	AtStart bool `json:"at_start,omitempty"`
}

// Loss describes how a client had lost ZooKeeper when it exited with an error code and no trace.
type Loss struct {
	// Session says that it had no live session. Otherwise it had lost only its connection.
	Session bool `json:"session,omitempty"`
	// MustFinish says that the program had to end by itself, and so is not restarted.
	MustFinish bool `json:"must_finish,omitempty"`
}

// BackgroundCrash is the crash of a thread or a child process of a program that went on running.
type BackgroundCrash struct {
	Client int           `json:"client"` // as in history.Op
	At     clock.Instant `json:"at"`
	// Command is the name of the child process. It is empty for a thread, whose Failure has no Exit either.
	Command string `json:"command,omitempty"`
	Failure Crash  `json:"failure"`
	// OnPurpose says that the thread ran a task of a Java executor whose only statement throws an AssertionError.
	// It is cleared if a run without faults has shown that the task needs them.
	OnPurpose bool `json:"on_purpose,omitempty"`
	// Usual says that the program is an existing test, which has this exception without faults too.
	Usual bool `json:"usual,omitempty"`
}

// ProvokedCrash is the abnormal end of a process or a thread, in a circumstance that may explain it.
type ProvokedCrash struct {
	BackgroundCrash
	After Circumstance `json:"after"`
	// Main says that the program's main process has ended.
	Main bool `json:"main,omitempty"`
	// Part is set for an exception that has ended neither a process nor one of its background threads. After may then be empty.
	Part ProgramPart `json:"part,omitempty"`
}

// ProgramPart is the part of a program that an exception has ended, although no exit code shows that.
type ProgramPart string

// The parts.
const (
	MainThread   ProgramPart = "main-thread"
	ExitHandler  ProgramPart = "exit-handler"
	Task         ProgramPart = "task" // a runtime or a logger has reported it
	PeriodicTask ProgramPart = "periodic-task"
	FutureTask   ProgramPart = "future" // its future has the exception, and the program has not read that
	Callback     ProgramPart = "callback"
	CaughtCheck  ProgramPart = "check" // an assertion that the program has caught and printed
	TestBody     ProgramPart = "test"  // of a process that is killed before it can report that
)

// Crash says how a thread or a child process ended. The fields mean the same as in history.ProcessFailure.
type Crash struct {
	Exit      string `json:"exit,omitempty"`
	Exception string `json:"exception,omitempty"`
	Place     string `json:"place,omitempty"`
	Message   string `json:"message,omitempty"`
}

// Input is a file of the real machine that a real process has opened, or a directory that it has listed.
type Input struct {
	// Name does not depend on where the project lies. It is relative to the program's directory, or IMAGE:PATH, or else the
	// path that the program sees.
	Name string `json:"name"`
	Path string `json:"path"` // on this machine
	// Listing is set for a directory. It has the names that the program saw, "." first, with a slash between them.
	Listing string `json:"listing,omitempty"`
}

// PartialMessage is a write to a connection of which only the first bytes arrived before the connection broke.
type PartialMessage struct {
	From    int `json:"from"` // processes, numbered as in history.Link
	To      int `json:"to"`
	Arrived int `json:"arrived"` // 0 < Arrived < Size
	Size    int `json:"size"`
}
