package recorded

// Write is a write to ZooKeeper that the code under test has made in an existing test.
type Write struct {
	Operation string `json:"operation"`
	Path      string `json:"path"`              // of the node that it has created, or else the one that it named
	Refusal   string `json:"refusal,omitempty"` // the server's error
	// Function is the one through which the test has entered that code.
	Function string `json:"function"`
	Lines    []Line `json:"lines"` // innermost first
}

// WriteSites is what the mode lost-replies has seen, in one run or in many.
type WriteSites struct {
	// Sites has each call site of the code under test that has written, with how many of its replies were lost.
	Sites map[string]int `json:"sites,omitempty"`
	// Spared says that the test itself, its set-up or its tear-down has written.
	Spared bool `json:"spared,omitempty"`
	// Unplaced says that the caller of some write is not known.
	Unplaced bool `json:"unplaced,omitempty"`
	// Unread is set if that is because the stacks of the writing process cannot be read.
	Unread UnreadRuntime `json:"unread,omitzero"`
}

// UnreadRuntime is a JVM or a Python whose stacks cannot be read. The zero value is none.
type UnreadRuntime struct {
	Name   string `json:"name"` // of a JVM's release, or of a Python's executable
	Reason string `json:"reason"`
}
