//go:build linux && (amd64 || arm64)

package child

import (
	"errors"
	"fmt"
	"sync"
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// Command is a program to start.
type Command struct {
	Path      string // empty: the binary is Content
	Content   []byte
	Args, Env []string
	Dir       string
	NameRoom  int // see Executable
}

// Group is a program and all processes that it has started. They share one real process group, one filter and one clock page.
type Group struct {
	Clock *Clock
	// Patience is how much processor time a thread may use between two trapped calls.
	Patience time.Duration
	// MayGoOn, if set, is asked every few tens of milliseconds at least while a thread runs, also one that makes no call.
	MayGoOn func() bool

	policy      Policy
	leader      int // its process id
	listener    int
	lifeline    int // the end for writing
	page        []byte
	processes   []*Process
	early       []notification // of threads that stopped while another was awaited
	signals     uint64         // counts those that may have been sent to its threads
	reply       response       // the argument of the ioctl, which would otherwise be allocated for each call
	unsimulated []Instruction
	replay      replay
	isCopy      bool // of a Template, which owns the process group, the listener and the page
	// intercept is for tests. It sees each request to the listener before the kernel does.
	intercept func(request uintptr, argument unsafe.Pointer)
}

// adoptOrphans keeps a process whose parent has ended a descendant of this one, which may then read its memory and reap it.
var adoptOrphans = sync.OnceFunc(func() {
	const setChildSubreaper = 36
	syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0)
})

var checkMachine = sync.OnceValue(arch.CheckMachine)

// Start starts the launcher, and returns its thread stopped in the call of execve for the command.
func Start(c Command, policy Policy) (*Thread, error) {
	if err := checkMachine(); err != nil {
		return nil, err
	}
	adoptOrphans()
	g := &Group{listener: -1, lifeline: -1, Patience: defaultPatience, policy: policy}
	t, err := g.start(c, policy)
	if err != nil {
		g.Close()
	}
	return t, err
}

// closer collects descriptors that are needed only until the launcher runs.
type closer []int

func (c *closer) close() {
	for _, fd := range *c {
		syscall.Close(fd)
	}
}

func (g *Group) start(c Command, policy Policy) (*Thread, error) {
	inMemory := c.Path == ""
	c.Path = pathForKernel(c.Path, c.NameRoom)
	socket, err := g.spawn(launcherFor(c, policy), c.Dir)
	if err != nil {
		return nil, err
	}
	defer syscall.Close(socket)
	if g.listener, err = receiveDescriptor(socket); err != nil {
		return nil, g.launchFailure()
	}
	const setFlags, syncWakeUp = 0x40082104, 1 // hands the processor over directly, from Linux 6.6 on
	syscall.RawSyscall(syscall.SYS_IOCTL, uintptr(g.listener), setFlags, syncWakeUp)
	p, err := g.adopt(g.leader)
	if err != nil {
		return nil, err
	}
	t := &Thread{Process: p, tid: g.leader}
	if err = t.await(); err == nil && inMemory {
		err = t.installExecutable(c.Content)
	}
	return t, err
}

// spawn starts the launcher, and returns the socket on which it sends the listener.
func (g *Group) spawn(launcher []byte, dir string) (socket int, err error) {
	var temporary closer
	defer temporary.close()
	var pipe [2]int
	if err := syscall.Pipe2(pipe[:], syscall.O_CLOEXEC); err != nil {
		return -1, fmt.Errorf("pipe: %w", err)
	}
	g.lifeline, temporary = pipe[1], append(temporary, pipe[0])
	image, err := memoryFile(launcher)
	if err != nil {
		return -1, err
	}
	temporary = append(temporary, image)
	clock, err := g.newClockPage()
	if err != nil {
		return -1, err
	}
	temporary = append(temporary, clock)
	sockets, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return -1, fmt.Errorf("socketpair: %w", err)
	}
	temporary = append(temporary, sockets[1])
	files := []uintptr{lifelineAtStart: uintptr(pipe[0]), socketAtStart: uintptr(sockets[1]), clockAtStart: uintptr(clock), imageAtStart: uintptr(image)}
	g.leader, err = syscall.ForkExec(fmt.Sprint("/proc/self/fd/", imageAtStart), []string{"zoobreak-launcher"},
		&syscall.ProcAttr{Dir: dir, Files: files, Sys: &syscall.SysProcAttr{Setsid: true}})
	if err == nil {
		// No process can leave the group, because setsid and setpgid are trapped.
		err = lifeline.KillOnHangUp(pipe[0], -g.leader)
	}
	if err == nil {
		_, err = syscall.Write(sockets[0], []byte{0}) // see awaitLifeline
	}
	if err != nil {
		temporary = append(temporary, sockets[0])
		return -1, fmt.Errorf("starting a program from a memory file in %s: %w", dir, err)
	}
	return sockets[0], nil
}

// memoryFile returns the descriptor of an anonymous file with the content.
func memoryFile(content []byte) (int, error) {
	const closeOnExec = 1
	name := []byte("zoobreak\x00")
	fd, _, errno := syscall.RawSyscall(abi.SysMemfdCreate, uintptr(unsafe.Pointer(&name[0])), closeOnExec, 0)
	if errno != 0 {
		return -1, fmt.Errorf("memfd_create: %w", errno)
	}
	if _, err := syscall.Write(int(fd), content); err != nil {
		syscall.Close(int(fd))
		return -1, fmt.Errorf("writing a memory file: %w", err)
	}
	return int(fd), nil
}

func receiveDescriptor(socket int) (int, error) {
	rights := syscall.UnixRights(-1)
	for {
		n, _, _, _, err := syscall.Recvmsg(socket, make([]byte, 1), rights, syscall.MSG_CMSG_CLOEXEC)
		switch {
		case err == syscall.EINTR:
		case err != nil || n == 0:
			return -1, errors.New("no descriptor was sent")
		default:
			return int(*(*int32)(unsafe.Pointer(&rights[syscall.SizeofCmsghdr]))), nil
		}
	}
}

// launchFailure explains the exit code of a launcher that has not sent the listener.
func (g *Group) launchFailure() error {
	var status syscall.WaitStatus
	for {
		if _, err := syscall.Wait4(g.leader, &status, 0, nil); err != syscall.EINTR {
			break
		}
	}
	g.leader = 0
	return explainLaunch(status, kernelRelease())
}

// Close kills all processes of the group, and returns when they are gone.
func (g *Group) Close() {
	if g.isCopy {
		g.closeCopy()
		return
	}
	if g.leader > 0 { // it has not been reaped, so the id is still its own
		syscall.Kill(-g.leader, syscall.SIGKILL)
		for {
			if _, err := syscall.Wait4(-g.leader, nil, 0, nil); err != nil && err != syscall.EINTR {
				break
			}
		}
	}
	for _, p := range g.processes {
		p.release()
	}
	// The listener is closed after the kill, or all threads would wake with ENOSYS.
	(&closer{g.listener, g.lifeline}).close()
	if g.page != nil {
		syscall.Munmap(g.page)
	}
	*g = Group{listener: -1, lifeline: -1, unsimulated: g.unsimulated}
}
