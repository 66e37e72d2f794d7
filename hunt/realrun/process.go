package realrun

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// maxOutput bounds what the clients of a run may print, all of which is kept for its report.
const maxOutput = 256 << 20

// process is one incarnation of a client. It implements trap.PlainProcess.
type process struct {
	trap.Plain
	run     *run
	group   *group
	runtime runtime
	input   *link
	outputs [2]output
	bridges []*bridge
	started time.Time

	dialed  bool
	paused  bool // by a fault
	stopped bool // it has got SIGSTOP
	told    bool // to end
	ended   bool
}

// output is the pipe of standard output or standard error.
type output struct {
	file    *os.File
	partial []byte
}

func (r *run) Launch(plain trap.Plain) (trap.PlainProcess, error) {
	p := &process{Plain: plain, run: r, runtime: runtimeOf(plain.Program.Path), started: time.Now()}
	c, err := command(plain, r.reaper.dir)
	if err == nil && p.isDebugged() {
		err = r.debugger.prepare(p, c)
	}
	if err == nil {
		err = p.start(c)
	}
	if err != nil {
		return nil, err
	}
	r.processes = append(r.processes, p)
	go func() {
		<-p.group.exited
		r.post(func() { p.exited(c.ProcessState) })
	}()
	return p, nil
}

func (p *process) start(c *exec.Cmd) (err error) {
	var theirs [3]*os.File
	defer func() {
		for _, f := range theirs {
			f.Close()
		}
	}()
	var input *os.File
	if theirs[0], input, err = os.Pipe(); err != nil {
		return err
	}
	p.input = p.run.newLink(input)
	for i := range p.outputs {
		o := &p.outputs[i]
		o.file, theirs[i+1], err = os.Pipe()
		if err != nil {
			return err
		}
		go onReadable(o.file, p.run.wake)
	}
	c.Stdin, c.Stdout, c.Stderr = theirs[0], theirs[1], theirs[2]
	p.group, err = p.run.reaper.start(c)
	return err
}

// wake makes the kernel settle. It must not block, because closing a pipe waits for it.
func (r *run) wake() {
	select {
	case r.posted <- nil:
	default:
	}
}

func (p *process) isDebugged() bool {
	return p.run.debugger != nil && p.run.debugger.Client == p.Client
}

// readOutput passes on all lines that the process has written so far.
func (p *process) readOutput() {
	for i := range p.outputs {
		o, n := &p.outputs[i], readNow(p.outputs[i].file, p.run.buffer)
		p.run.printed += n
		for part := range bytes.Lines(p.run.buffer[:n]) {
			o.partial = append(o.partial, part...)
			if bytes.HasSuffix(part, []byte("\n")) {
				p.endLine(i)
			}
		}
	}
	if p.run.printed > maxOutput {
		p.run.fail(fmt.Errorf("the clients have printed more than %d MiB", maxOutput>>20))
	}
}

func (p *process) endLine(stream int) {
	if o := &p.outputs[stream]; len(o.partial) > 0 && !p.ended {
		line := string(bytes.TrimRight(o.partial, "\r\n"))
		p.Printed(line, stream == 1)
		o.partial = o.partial[:0]
	}
}

func (p *process) settle() {
	if p.run.debugger.holds() {
		p.started = time.Now()
	}
	p.stopOrContinue()
	p.bridges = slices.DeleteFunc(p.bridges, (*bridge).settle)
}

// stopOrContinue also holds back a client that would connect while the servers wait for a debugger.
func (p *process) stopOrContinue() {
	if stop := p.paused || !p.dialed && !p.isDebugged() && p.run.debugger.holds(); stop != p.stopped {
		p.stopped = stop
		p.group.stop(stop)
	}
}

func (p *process) exited(state *os.ProcessState) {
	if p.ended {
		return
	}
	for i := range p.outputs {
		p.endLine(i)
	}
	how := trap.Exit{Code: state.ExitCode()}
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		how = trap.Exit{Signal: status.Signal()}
	}
	p.Kill()
	p.run.ending = true
	p.Plain.Ended(how, p.told)
}

func (p *process) Pause(on bool) {
	p.paused = on
	p.stopOrContinue()
}

func (p *process) Terminate() {
	p.told = true
	p.group.signal(syscall.SIGTERM)
}

func (p *process) PrintStacks(mayDie bool) bool {
	switch {
	case p.runtime == java:
		return p.group.leader.Signal(syscall.SIGQUIT) == nil
	case p.runtime == python && mayDie: // the environment has turned its fault handler on
		p.told = true
		return p.group.leader.Signal(syscall.SIGFPE) == nil
	}
	return false
}

func (p *process) Answer(line string) { p.input.send([]byte(line + "\n")) }

func (p *process) Ended() bool { return p.ended }

// Kill leaves the simulated connections to the world, which knows whether the servers learn of it.
func (p *process) Kill() {
	if p.ended {
		return
	}
	p.ended = true
	p.run.reaper.kill(p.group)
	p.input.close()
	for _, o := range p.outputs {
		o.file.Close()
	}
	for _, b := range p.bridges {
		b.client.close()
	}
	p.run.processes = slices.DeleteFunc(slices.Clone(p.run.processes), func(other *process) bool { return other == p })
}
