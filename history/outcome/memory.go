package outcome

// Memory says which memory from before a run its Go guests have changed. In one process all of them share it, and a restart
// does not reset it.
type Memory struct {
	// Captured says that it is a variable which a program captures, or a stand-in.
	Captured bool `json:"captured,omitempty"`
	// OfTests are the changed package variables of test files, and Variables the others of the user's module. Both are sorted.
	OfTests   []string `json:"of_tests,omitempty"`
	Variables []string `json:"variables,omitempty"`
	// AtKill says that one of Variables differed from its first value when a guest was killed.
	AtKill bool `json:"at_kill,omitempty"`
	// ReachesTest says that the programs have captured the test, so that they can make assertions.
	ReachesTest bool `json:"reaches_test,omitempty"`
}

// IsShared reports whether the guests have changed something that the test shares on purpose.
func (m Memory) IsShared() bool { return m.Captured || len(m.OfTests) > 0 }

// IsChanged reports whether they have changed anything.
func (m Memory) IsChanged() bool { return m.IsShared() || len(m.Variables) > 0 }
