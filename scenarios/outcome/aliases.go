package outcome

import "github.com/zoobreak/zoobreak/history/outcome"

// The types of history/outcome.
type (
	Check      = outcome.Check
	Class      = outcome.Class
	FaultCount = outcome.FaultCount
	Finding    = outcome.Finding
	Outcome    = outcome.Outcome
	Sample     = outcome.Sample
	Spread     = outcome.Spread
	Totals     = outcome.Totals
	Verdict    = outcome.Verdict
	Visibility = outcome.Visibility
)

// The constants of history/outcome.
const (
	Unknown = outcome.Unknown
	Pass    = outcome.Pass
	Vacuous = outcome.Vacuous
	Fail    = outcome.Fail

	Bug        = outcome.Bug
	Misuse     = outcome.Misuse
	Limitation = outcome.Limitation

	UserVisible  = outcome.UserVisible
	MetadataOnly = outcome.MetadataOnly
)
