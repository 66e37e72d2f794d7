package outcome

// Origin identifies the finding from which another of the same run has followed.
type Origin struct {
	Rule      string `json:"rule"`
	Signature string `json:"signature"`
	Class     Class  `json:"class"`
}

// UsedRole is a role of servers that other roles of the test use.
type UsedRole struct {
	Role string `json:"role"`
	// Spare is the value of faults.spare that also keeps faults from this role. It is nil if there is none.
	Spare []string `json:"spare,omitempty"`
}
