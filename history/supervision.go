package history

// What became of a server after the faults. Server is 0 in the facts about the whole system.
const (
	// ReadyAgain says that the server has passed its readiness check.
	ReadyAgain FactKind = "server.ready-again"
	// ReadyLate says that it was due at Guest.Since, and needed Guest.Patience more.
	ReadyLate FactKind = "server.ready-late"
	// NotReadyAgain says that the run has stopped waiting for it. Guest.Error says what is wrong.
	// Cause is Exited if the server is down, or keeps exiting.
	NotReadyAgain FactKind = "server.not-ready"
)

// Absence describes a server that another one needed, and had to do without.
type Absence struct {
	Server int `json:"server"`
	// How is "refused", "unresolved", "down", "unreachable", "starting", or "disturbed" if a fault has only hit it earlier.
	How string `json:"how"`
	// AtStart says that the other server has had no use of it since its own restart.
	AtStart bool `json:"at_start,omitempty"`
}
