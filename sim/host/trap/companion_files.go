package trap

// A Go test's set-up is its code before Hunt. In one process that runs once, so a restarted program finds the temporary
// directories of the test as it has left them. As a process, each incarnation repeats the set-up, and draws new names.
// Its randomness must stay new, as after a real restart, so the files move instead:
//
//   - A temporary directory or file takes over the one that an earlier incarnation has made at the same call site.
//   - Inside those, making a directory or a link again succeeds.
//   - A fixture that the set-up writes as it did at first gets back, at Hunt, what the program has made of it.
//
// All other calls are as usual, so a service that starts before Hunt meets its own lock files.

// setup has what the set-ups of a guest's incarnations have made.
type setup struct {
	made    []*setupFile
	endedIn int // the latest incarnation that has reached Hunt
}

// setupFile is a directory, link or regular file that a set-up has made.
type setupFile struct {
	path        string
	site        string // the stack that has made it, if it is temporary
	incarnation int    // the latest that has made it
	moved       bool   // a later incarnation has taken it over under another name

	// Of a fixture: its content when the first set-up ended, and what the program has left, until that is put back.
	initial, left *fileContent
	atHunt        func() // valid only in that incarnation
}

type fileContent struct {
	exists bool
	data   string
}

// EndSetup says that the program of a companion has reached Hunt.
func (g *Guest) EndSetup() {
	g.setup.endedIn = g.machine.Incarnation
	for _, f := range g.setup.made {
		if f.atHunt != nil && f.incarnation == g.machine.Incarnation {
			f.atHunt()
		}
		f.atHunt = nil
	}
}

// keepsFiles reports whether its files outlive its incarnations as those of a Go test in one process do.
func (g *Guest) keepsFiles() bool {
	return g.config.Companion != nil && !g.config.Rules.GoClientsLoseFiles
}

func (g *Guest) isInSetup() bool { return g.keepsFiles() && g.setup.endedIn != g.machine.Incarnation }
