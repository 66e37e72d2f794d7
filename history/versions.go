package history

// VersionStarted says that the incarnation of Client that has just begun runs Version. Only a run that starts on the previous
// version has it, for the processes that have two.
const VersionStarted FactKind = "process.version"

// Version is one of the two versions of a role.
type Version string

// The versions.
const (
	PreviousVersion Version = "previous"
	NewVersion      Version = "new"
)
