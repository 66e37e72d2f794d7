package history

import "strings"

// SetupError is a mistake in how a program is run, such as a missing module. The run has then tested nothing, and it is
// no finding. A guest runtime ends a run with it.
type SetupError struct {
	Kind    SetupKind `json:"kind"`
	Process string    `json:"process"`             // the guest's name
	Host    string    `json:"host_name,omitempty"` // its name in End.HostNames, if it has one
	Role    string    `json:"role,omitempty"`      // of the process
	Cause   string    `json:"cause"`               // completes a sentence that begins with Process
	Output  []string  `json:"output,omitempty"`    // the last lines that the program printed
	Notes   []string  `json:"notes,omitempty"`     // what else may explain it
	// Servers has the last output of each server, if the system as a whole has failed.
	Servers []LastOutput `json:"servers,omitempty"`
}

// LastOutput is the last lines that a process printed.
type LastOutput struct {
	Process string   `json:"process"`
	Lines   []string `json:"lines,omitempty"`
}

// SetupKind is the kind of a SetupError.
type SetupKind string

// The kinds of SetupError.
const (
	// CannotStart: the command could not be executed.
	CannotStart SetupKind = "cannot-start"
	// DiedAtStart: without any fault, the program died before its first connection, declaration or write to its disk.
	DiedAtStart SetupKind = "died-at-start"
	// NeverReady: without any fault, a step of the start has failed, or the system was not ready in time.
	NeverReady SetupKind = "never-ready"
	// BadAnswer: the driver or a command of a workload gave an answer that has no meaning.
	BadAnswer SetupKind = "bad-answer"
	// ImpossibleAck: a call of a workload reported success for a write that no server received, or a command for one that
	// got an error or no reply. Its value is missing.
	ImpossibleAck SetupKind = "impossible-ack"
	// CallsDoNotFit: without any fault, a workload read back none of the values that it wrote.
	CallsDoNotFit SetupKind = "calls-do-not-fit"
)

// What returns the process and the cause, as one clause.
func (e *SetupError) What() string {
	if e.Host != "" {
		return e.Host + " " + e.Cause
	}
	if e.Role == "" || strings.HasSuffix(e.Process, e.Role) {
		return e.Process + " " + e.Cause
	}
	return e.Process + " (" + e.Role + ") " + e.Cause
}

// Error returns the cause, and below it the output and the notes.
func (e *SetupError) Error() string {
	lines := []string{"set-up error: " + e.What()}
	for _, line := range e.Output {
		lines = append(lines, "  | "+line)
	}
	for _, s := range e.Servers {
		if len(s.Lines) == 0 {
			lines = append(lines, "  "+s.Process+" printed nothing")
			continue
		}
		lines = append(lines, "  The last output of "+s.Process+":")
		for _, line := range s.Lines {
			lines = append(lines, "  | "+line)
		}
	}
	for _, note := range e.Notes {
		lines = append(lines, "  Note: "+note)
	}
	return strings.Join(lines, "\n")
}
