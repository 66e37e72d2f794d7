package trap

import (
	"regexp"
	"slices"
)

// FailedCommand is a command of a shell script that has failed.
type FailedCommand struct {
	// Args are those that the shell passed. With a Complaint there is only the name.
	Args []string
	Exit Exit
	// Complaint is the shell's message about a command that never became a process: a built-in, or one that it did not find.
	Complaint string
}

// scriptWatch follows the commands that the first process of a step or a probe runs. It only observes, so it changes no digest.
type scriptWatch struct {
	running  map[int][]string // by process id
	failed   []FailedCommand  // in this incarnation
	survived []FailedCommand  // in the latest incarnation that succeeded
}

// maxFailedCommands bounds the distinct failures of a script that polls.
const maxFailedCommands = 200

// SurvivedFailures returns the commands that failed in the latest step or probe that succeeded all the same.
func (g *Guest) SurvivedFailures() []FailedCommand { return g.script.survived }

func (g *Guest) watchesScript() bool {
	return g.step != nil || !g.isServer() && !g.machine.Record.IsClient()
}

func (s *scriptWatch) restart() { s.running, s.failed = map[int][]string{}, nil }

// scriptExecutes is called when a copy of the first process executes a program.
func (g *Guest) scriptExecutes(process int, args []string) {
	switch {
	case g.watchesScript():
		g.script.running[process] = args
	case !g.isServer():
		g.commands.executes(process, args, g.config.Secret)
	}
}

func (s *scriptWatch) exited(process int, how Exit) {
	if args := s.running[process]; len(args) > 0 && how != (Exit{}) {
		s.add(FailedCommand{Args: args, Exit: how})
	}
	delete(s.running, process)
}

// shellComplaint matches "sh: 2: psql: not found" and "bash: line 2: cd: /x: No such file or directory". No system call
// shows such a failure.
var shellComplaint = regexp.MustCompile(`^\S+: (?:line )?\d+: (\S+): (.+)`)

// printed takes a line of standard error.
func (s *scriptWatch) printed(line string) {
	if m := shellComplaint.FindStringSubmatch(line); m != nil {
		s.add(FailedCommand{Args: m[1:2], Complaint: m[2]})
	}
}

func (s *scriptWatch) add(c FailedCommand) {
	known := slices.ContainsFunc(s.failed, func(old FailedCommand) bool { return slices.Equal(old.Args, c.Args) })
	if !known && len(s.failed) < maxFailedCommands {
		s.failed = append(s.failed, c)
	}
}

func (s *scriptWatch) ended(how Exit) {
	if how == (Exit{}) {
		s.survived = s.failed
	}
}
