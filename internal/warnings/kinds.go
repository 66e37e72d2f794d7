package warnings

import "github.com/zoobreak/zoobreak/history"

// The kinds that several packages use. Any other is declared beside the code that notices it.
const (
	AcceptanceExpired history.WarningKind = "acceptance-expired"
	AcceptanceUnused  history.WarningKind = "acceptance-unused"
	FailureInDoubt    history.WarningKind = "failure-in-doubt"
	FaultUntested     history.WarningKind = "fault-untested"
	FaultsOff         history.WarningKind = "faults-off"
	InputSuspect      history.WarningKind = "input-suspect"
	LibraryDefect     history.WarningKind = "library-defect"
	NotSaved          history.WarningKind = "not-saved"
	NothingDeclared   history.WarningKind = "nothing-declared"
	PlanUntested      history.WarningKind = "plan-untested"
	ProgramSkipped    history.WarningKind = "program-skipped"
	RunUndecided      history.WarningKind = "run-undecided"
	SettingIgnored    history.WarningKind = "setting-ignored"
	SlowFailover      history.WarningKind = "slow-failover"
	ToolchainLimit    history.WarningKind = "toolchain-limit"
)
