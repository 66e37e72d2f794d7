package recorded

// Origin identifies the finding from which another of the same run has followed.
type Origin struct {
	Rule      string `json:"rule"`
	Signature string `json:"signature"`
	Class     string `json:"class"` // an outcome.Class; that package imports this one

	Aliases Aliases `json:"aliases,omitempty"`
}

// UsedRole is a role of servers that other roles of the test use.
type UsedRole struct {
	Role string `json:"role"`
	// Spare is the value of faults.spare that also keeps faults from this role. It is nil if there is none.
	Spare []string `json:"spare,omitempty"`
}

// Recipes counts what a user's programs declared, in one run or in many.
type Recipes struct {
	Attempts      int `json:"attempts,omitempty"` // to acquire a lock, whatever their outcome
	Acquisitions  int `json:"acquisitions,omitempty"`
	Unrivaled     int `json:"unrivaled,omitempty"`   // those of them in runs in which nobody competed for any lock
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

	Requests int `json:"requests,omitempty"` // to ZooKeeper, by the clients that tried to acquire a lock
	Burst    int `json:"burst,omitempty"`    // the most requests of one client just after a reconnect

	// The lists are behind pointers, because programs may compare this struct with ==. See ListOf and Items.
	Properties *[]Property `json:"properties,omitempty"`
	Excused    *[]Excused  `json:"excused,omitempty"`
}

// PatternCount is what came of one pattern of faults in a hunt.
type PatternCount struct {
	Runs     int      `json:"runs"`               // whose plans have it
	Fired    int      `json:"fired"`              // those in which one of its faults fired
	Failing  int      `json:"failing"`            // those of the latter that failed
	Findings []string `json:"findings,omitempty"` // their signatures
}

// ListOf returns a list of Recipes, which is nil without items.
func ListOf[T Property | Excused | NamedPath](items []T) *[]T {
	if len(items) == 0 {
		return nil
	}
	return &items
}

// Items returns those of a list of Recipes.
func Items[T Property | Excused | NamedPath](list *[]T) []T {
	if list == nil {
		return nil
	}
	return *list
}

// MaskedArguments has, by role, the start and the end of each secret in the text of its command and its variables.
type MaskedArguments map[string][][2]int
