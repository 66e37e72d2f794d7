package trap

import (
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
)

// A run that has been stopped for good can be examined. Stacks and Hold must not be used in a run that goes on.

// Host is a guest with its output so far.
type Host struct {
	*Guest
	Name, Role string // the name is that in files and JSON, such as "client A"
	HostName   string // that in the scenario file, such as "db1", if reports use it
	Output     []byte
	// Secrets must be applied to whatever is shown or saved of the host.
	Secrets *secret.Mask
}

// FileName is the host's name in paths.
func (h Host) FileName() string { return strings.ReplaceAll(h.Name, " ", "-") }

// Process describes a process of a stopped run.
type Process struct {
	ID, RealID int
	Args       []string
	Threads    []string // each with the call that it waits in
	Stacks     []string // the lines that its runtime has printed on request
}

// Processes lists the guest's processes.
func (g *Guest) Processes() []Process {
	if g.host == nil || g.host.ended() {
		return nil
	}
	return g.host.listProcesses()
}

// Stacks is Processes, with the stacks of those whose runtime can print them. No virtual time passes, and no wait that had
// begun ends by its timeout or by input. A Go program exits when it has printed them.
func (g *Guest) Stacks() []Process {
	all := g.Processes()
	if len(all) == 0 {
		return nil
	}
	g.divert = func(line string) {
		for i := range all {
			if all[i].ID == g.host.printer() {
				all[i].Stacks = append(all[i].Stacks, g.paths().RealText(line))
			}
		}
	}
	g.host.printStacksNow()
	return all
}

// Hold is Processes, and leaves them so that a debugger can attach.
func (g *Guest) Hold() ([]Process, error) {
	all := g.Processes()
	if len(all) == 0 {
		return nil, nil
	}
	return all, g.host.hold()
}

// transcribe passes on a line for the guest's whole output.
func (g *Guest) transcribe(line string) {
	if g.config.Transcript != nil && g.divert == nil {
		g.config.Transcript(g.paths().RealText(line))
	}
}
