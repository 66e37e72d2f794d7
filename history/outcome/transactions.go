package outcome

// Transaction is one of those that a finding cites.
type Transaction struct {
	Call   uint64 `json:"call"`   // its position in the history
	Origin string `json:"origin"` // who ran it, where or when, and how it ended: "process 3, line 17, committed"
	Steps  string `json:"steps"`  // "read(4) = [1 2], append(5, 3)"
	// Next is set if the finding is a cycle. It leads to the next transaction, and from the last to the first.
	Next *Dependency `json:"next,omitempty"`
}

// Dependency says why one transaction must precede another.
type Dependency struct {
	Kind     string `json:"kind"` // ww, wr, rw, rt for real time, or process
	Key      string `json:"key,omitempty"`
	Sentence string `json:"sentence"`
}
