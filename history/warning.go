package history

import "github.com/zoobreak/zoobreak/history/recorded"

// Warning is a reason to doubt a test, or something that went wrong without breaking a rule. Package history/warnings
// says what each kind means for the verdict.
type Warning struct {
	Kind WarningKind `json:"kind"`
	// Subject tells the warnings of one kind apart, as a signature does for findings: it has no times, ids or counts.
	// A run and a hunt each report one warning for a kind and a subject.
	Subject string `json:"subject,omitempty"`
	Message string `json:"message"`          // one sentence, about the first occurrence
	Remedy  string `json:"remedy,omitempty"` // what the user can do, in the imperative
	Rule    string `json:"rule,omitempty"`   // of OptionalRuleBroken, whose Subject is the signature
	// Defect names the known defect of a library that explains it, if the subject does not.
	Defect string `json:"defect,omitempty"`
	// Aliases is set if masking a secret changes the subject. Patterns match it with or without the mask.
	Aliases recorded.Aliases `json:"aliases,omitempty"`
	// Verbose says that it shows only in verbose output and in reports.
	Verbose bool `json:"verbose,omitempty"`
	// Level is only in stored results, and has no effect.
	Level int `json:"level,omitempty"`
}

// WarningKind is the kind of a Warning.
type WarningKind string

// The kinds of Warning.
const (
	// DriverDied: the driver of a ready workload ended by itself.
	DriverDied WarningKind = "driver-died"
	// OptionalRuleBroken: a rule is violated that not every system promises.
	OptionalRuleBroken WarningKind = "optional-rule"
	// ValuesLate: acknowledged values of a ready workload turned up only after the time that settle allows.
	ValuesLate WarningKind = "values-late"
	// ErrorMayBeHidden: a lost write counted as acknowledged, but had an output or a reply that no other write had. Or a check
	// exited with 0, but printed that something is false, or dropped the failure of a command.
	ErrorMayBeHidden WarningKind = "error-may-be-hidden"
	// PIDFileRemoved: a server could not start until the PID or lock file that a crash had left blank was removed.
	PIDFileRemoved WarningKind = "pid-file-removed"
	// CannotShowLoss: a ready workload passes even if all its servers lose their disks.
	CannotShowLoss WarningKind = "cannot-show-loss"
)

// Same reports whether two warnings are occurrences of one problem.
func (w Warning) Same(other Warning) bool { return w.Kind == other.Kind && w.Subject == other.Subject }
