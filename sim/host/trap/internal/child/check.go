//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/trap/affinity"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// An emulator has neither stale instruction caches nor weakly ordered memory, and a hypervisor may lack single steps. So the
// mechanisms that depend on those can be tried on the user's own machine, each with a tiny program of its own.

// Check is the result of trying one mechanism.
type Check struct {
	Name   string
	Detail string // what was done, if it has succeeded
	Err    error
}

// rounds is how often code and data are changed. The program moves to the next processor each time.
const rounds = 200

// timeLimit ends a check that would wait for ever, as it does for a single step that the machine never reports.
var timeLimit = 20 * time.Second

// CheckMechanisms takes a fraction of a second, and at most timeLimit for a check that fails. It leaves out those that need one which has failed.
func CheckMechanisms() []Check {
	all := []Check{{"addresses", "pages of 4 KiB, and the expected address space", checkMachine()}}
	if all[0].Err != nil {
		return all
	}
	if all = append(all, try("launch", (*probe).checkLaunch)); all[1].Err != nil {
		return all
	}
	return append(all,
		try("rewritten code", (*probe).checkCode), try("shared memory", (*probe).checkClock),
		try("spinning threads", (*probe).checkParking), try("snapshots", (*probe).checkCopies))
}

// probe is a thread that runs arch.Probe.
type probe struct {
	*Thread
	processors []int
}

func try(name string, check func(*probe) (detail string, err error)) Check {
	t, err := Start(Command{Content: new(image).executable(arch.ProbeCode.Program), Args: []string{name}, Dir: "/"}, Policy{Siblings: true, ParksSpinners: true})
	if err != nil {
		return Check{Name: name, Err: err}
	}
	defer t.Process.group.Close()
	timedOut := t.Process.killAfter(timeLimit)
	detail, err := t.runProbe(check)
	if timedOut() {
		err = fmt.Errorf("it has not ended within %v", timeLimit)
	}
	if err != nil {
		return Check{Name: name, Err: err}
	}
	return Check{Name: name, Detail: detail}
}

func (t *Thread) runProbe(check func(*probe) (string, error)) (detail string, err error) {
	if failed, err := t.Exec([16]byte{}, nil); err != nil {
		return "", err
	} else if failed != 0 {
		return "", fmt.Errorf("execve of a memory file: %w", failed)
	}
	return check(&probe{t, affinity.Allowed()})
}

// killAfter kills the process group unless stop is called in time. Stop must be called before the group is closed, when its id
// may be reused.
func (p *Process) killAfter(d time.Duration) (stop func() (killed bool)) {
	leader, done := p.group.leader, make(chan struct{})
	timer := time.AfterFunc(d, func() {
		syscall.Kill(-leader, syscall.SIGKILL)
		close(done)
	})
	return func() bool {
		if timer.Stop() {
			return false
		}
		<-done
		return true
	}
}

// expect requires the program to have stopped with a result, given the error of resuming it.
func (p *probe) expect(result uint64, err error) error {
	switch {
	case err != nil:
		return err
	case p.Number != syscall.SYS_GETPPID:
		return fmt.Errorf("the program has stopped in system call %d", p.Number)
	case p.Args[0] != result:
		return fmt.Errorf("the program has returned %d instead of %d", p.Args[0], result)
	}
	return nil
}

// run writes a function over the previous one, and calls it.
func (p *probe) run(function []byte) error {
	if err := p.Process.write(edit{SpareCode, function}); err != nil {
		return err
	}
	return p.Return(SpareCode)
}

func (p *probe) repeat(round func(n uint32) error) (detail string, err error) {
	for n := range rounds {
		if len(p.processors) > 0 && n%2 == 0 { // two rounds in a row find the processor's caches warm
			affinity.Move(p.tid, p.processors[n/2%len(p.processors)])
		}
		if err := round(uint32(n + 1)); err != nil {
			return "", fmt.Errorf("round %d: %w", n+1, err)
		}
	}
	return fmt.Sprintf("%d rounds; processors: %d", rounds, len(p.processors)), nil
}

func (p *probe) checkLaunch() (string, error) {
	how := "address randomization is turned off"
	if randomized() {
		how = "programs are moved to fixed addresses with ptrace"
	}
	return "seccomp stops programs, and " + how, p.expect(1, p.run(arch.ProbeCode.Constant(1)))
}

// checkCode rewrites shared code. The other two calls patch the program's own code, each differently.
func (p *probe) checkCode() (string, error) {
	getpid := Call{Number: syscall.SYS_GETPID}
	return p.repeat(func(n uint32) error {
		if err := p.expect(uint64(n), p.run(arch.ProbeCode.Constant(n))); err != nil {
			return err
		}
		pid, err := p.interject(getpid)
		if err = p.expect(uint64(n), err); err != nil {
			return err
		} else if int(pid) != p.Process.pid {
			return errors.New("an interjected call has not been made")
		}
		if err := p.Substitute(getpid); err != nil || p.Number != getpid.Number {
			return cmp.Or(err, errors.New("a substituted call has not been made"))
		}
		return p.expect(uint64(n), p.Return(SpareCode))
	})
}

// checkClock has the program read the clock that this process has just set, and store the time where this process reads it.
func (p *probe) checkClock() (string, error) {
	const clockGettime = clockCode
	g := p.Process.group
	stored := (*syscall.Timespec)(unsafe.Pointer(&g.page[scratch-clockCode]))
	return p.repeat(func(n uint32) error {
		g.Clock.Now, g.Clock.Step, g.Clock.Jitter, g.Clock.Limit = int64(n)*1_000_000_007, 1, 0xff, math.MaxInt64
		twin := *g.Clock
		want := twin.Read()
		if err := p.expect(0, p.Return(clockGettime)); err != nil {
			return err
		}
		if stored.Nano() != want || g.Clock.Now != want {
			return fmt.Errorf("the program has read %d ns and left %d ns, instead of %d", stored.Nano(), g.Clock.Now, want)
		}
		return nil
	})
}

func (p *probe) checkParking() (string, error) {
	if err := p.run(arch.ProbeCode.Spin); errors.Is(err, ErrSpinning) {
		return "", errors.New("a loop could not be parked; that needs ptrace, and single steps, which a hypervisor may lack")
	} else if err != nil || !p.Parked() {
		return "", cmp.Or(err, errors.New("a loop has ended by itself"))
	}
	p.Process.group.Clock.SetScratch([]byte{7})
	return fmt.Sprintf("an atomic loop of %d instructions was parked and resumed", p.loopSteps), p.expect(7, p.Return(0))
}

func (p *probe) checkCopies() (string, error) {
	const copies = 3
	m, err := NewTemplate(p.Process.group, []*Thread{p.Thread})
	if err == nil {
		err = m.Freeze()
	}
	for n := uint32(0); n < copies && err == nil; n++ {
		err = runCopy(m, n)
	}
	return fmt.Sprintf("%d copies of a process have run", copies), err
}

func runCopy(m *Template, n uint32) error {
	g, threads, err := m.Copy()
	if err != nil {
		return err
	}
	defer g.Close()
	p := probe{Thread: threads[0]}
	return p.expect(uint64(n), p.run(arch.ProbeCode.Constant(n)))
}
