package trap

import (
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
)

// ClientCommand counts the results of a command that a client's script has run, and that has used the network.
type ClientCommand struct {
	Line              string // its arguments, the first time, as far as they may be shown
	pattern           string // all of them without numbers, which is what its executions have in common
	Succeeded, Failed int
	FirstExit         Exit
	FirstEndedAt      clock.Instant
}

// Same reports whether two commands differ only in numbers.
func (c ClientCommand) Same(other ClientCommand) bool { return c.pattern == other.pattern }

// Name is Line without its numbers, so it does not vary between runs.
func (c ClientCommand) Name() string { return numbers.ReplaceAllString(c.Line, "#") }

// commandTally follows those commands through all incarnations of a client. It only observes, so it changes no digest.
type commandTally struct {
	running map[int]*runningCommand // by process id
	all     []ClientCommand
}

type runningCommand struct {
	args      []string
	secret    bool
	connected bool
}

// maxClientCommands bounds the tally of a script whose arguments are never the same.
const maxClientCommands = 200

var numbers = regexp.MustCompile(`\d+`)

// ClientCommands returns the commands of a client, in the order in which each first ended.
func (g *Guest) ClientCommands() []ClientCommand { return g.commands.all }

func (t *commandTally) executes(process int, args []string, secret bool) {
	if t.running == nil {
		t.running = map[int]*runningCommand{}
	}
	t.running[process] = &runningCommand{args: args, secret: secret}
}

func (t *commandTally) connects(process int) {
	if c := t.running[process]; c != nil {
		c.connected = true
	}
}

func (t *commandTally) exited(process int, how Exit, now clock.Instant) {
	ran := t.running[process]
	delete(t.running, process)
	if ran == nil || !ran.connected {
		return
	}
	line := strings.Join(ran.args, " ")
	pattern := numbers.ReplaceAllString(line, "#")
	if ran.secret && len(ran.args) > 1 {
		line = ran.args[0] + " ..."
	}
	c := t.entry(ClientCommand{Line: line, pattern: pattern, FirstExit: how, FirstEndedAt: now})
	if how == (Exit{}) {
		c.Succeeded++
	} else {
		c.Failed++
	}
}

// entry returns the counts for the pattern of a command. They are not kept if the tally is full.
func (t *commandTally) entry(c ClientCommand) *ClientCommand {
	for i := range t.all {
		if t.all[i].Same(c) {
			return &t.all[i]
		}
	}
	if len(t.all) == maxClientCommands {
		return &c
	}
	t.all = append(t.all, c)
	return &t.all[len(t.all)-1]
}
