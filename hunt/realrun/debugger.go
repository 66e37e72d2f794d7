package realrun

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Debug selects the client to which a debugger attaches. The zero value selects none.
type Debug struct {
	Client int
	Port   int // 0: the usual one of its language
}

// ParseDebug reads CLIENT or CLIENT:PORT.
func ParseDebug(text string) (Debug, error) {
	client, port, hasPort := strings.Cut(text, ":")
	c, badClient := strconv.ParseUint(client, 10, 16)
	p, badPort := strconv.ParseUint(port, 10, 16)
	if badClient != nil || c == 0 || hasPort && (badPort != nil || p == 0) {
		return Debug{}, errors.New("it must be the number of a client, with or without a port, such as 1 or 2:5005")
	}
	return Debug{int(c), int(p)}, nil
}

// debugger stands between an IDE and the agent in a client, to learn when that is stopped.
type debugger struct {
	Debug
	run     *run
	say     func(string)
	address string // for the IDE

	// The latest incarnation.
	process  *process
	agent    string
	protocol protocol // nil once the IDE has left
	attached bool
}

// holds reports whether the client waits for the IDE, or is stopped by it.
func (d *debugger) holds() bool {
	return d != nil && d.protocol != nil && !d.process.ended && (!d.attached || d.protocol.stopped())
}

// prepare adds an agent to the command, which waits for the IDE.
func (d *debugger) prepare(p *process, c *exec.Cmd) error {
	agent, err := freeAddress()
	if err != nil {
		return err
	}
	d.process, d.agent, d.attached = p, agent.String(), false
	switch p.runtime {
	case java:
		d.protocol, d.Port = &jdwp{}, cmp.Or(d.Port, 5005)
		c.Args = slices.Insert(c.Args, 1, "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address="+d.agent)
	case python:
		d.protocol, d.Port = &dap{}, cmp.Or(d.Port, 5678)
		c.Args = slices.Insert(c.Args, pythonTarget(c.Args), "-Xfrozen_modules=off", "-m", "debugpy", "--listen", d.agent, "--wait-for-client")
	default:
		return errors.New("a debugger attaches only to a command that begins with java or python")
	}
	if d.address == "" {
		d.address, err = d.run.listen(fmt.Sprint("127.0.0.1:", d.Port), d.accept)
		if err != nil {
			return fmt.Errorf("the debugger's port: %w", err)
		}
	}
	d.say(fmt.Sprintf("client %d waits for a debugger at %s", d.Client, d.address))
	return nil
}

// pythonTarget returns where the interpreter's own options end.
func pythonTarget(args []string) (i int) {
	for i = 1; i < len(args) && strings.HasPrefix(args[i], "-") && args[i] != "-m" && args[i] != "-c"; i++ {
		if args[i] == "-X" || args[i] == "-W" {
			i++
		}
	}
	return min(i, len(args))
}

func (d *debugger) accept(c net.Conn) {
	if d.attached || d.process.ended {
		c.Close()
		return
	}
	inner, err := net.Dial("tcp4", d.agent)
	if err != nil { // the agent does not listen yet
		time.AfterFunc(tick, func() { d.run.post(func() { d.accept(c) }) })
		return
	}
	d.attached = true
	ide, agent, protocol := d.run.newLink(c), d.run.newLink(inner), d.protocol
	detach := func() {
		ide.close()
		agent.close()
		if d.protocol == protocol {
			d.protocol = nil
		}
	}
	ide.read(func(b []byte) {
		protocol.see(fromIDE, b)
		agent.send(b)
	}, detach)
	agent.read(func(b []byte) {
		protocol.see(fromAgent, b)
		ide.send(b)
	}, detach)
}
