package outcome

// Recipes counts what a user's programs declared, in one run or in many.
type Recipes struct {
	Attempts      int `json:"attempts,omitempty"` // to acquire a lock, whatever their outcome
	Acquisitions  int `json:"acquisitions,omitempty"`
	Candidacies   int `json:"candidacies,omitempty"` // declarations that a program does not lead
	Terms         int `json:"terms,omitempty"`       // of leaders
	Deposed       int `json:"deposed,omitempty"`     // holders and leaders that lost their session or lease
	Arrivals      int `json:"arrivals,omitempty"`    // at barriers
	Passes        int `json:"passes,omitempty"`
	Leaving       int `json:"leaving,omitempty"` // attempts to leave a double barrier
	Left          int `json:"left,omitempty"`
	Puts          int `json:"puts,omitempty"` // into queues, whatever their outcome
	Enqueued      int `json:"enqueued,omitempty"`
	Processed     int `json:"processed,omitempty"`
	Views         int `json:"views,omitempty"`
	Registrations int `json:"registrations,omitempty"`
	Updates       int `json:"updates,omitempty"`    // of counters and shared state
	OwnChecks     int `json:"own_checks,omitempty"` // declared assertions, promises and operations
}
