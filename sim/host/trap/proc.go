//go:build linux && (amd64 || arm64)

package trap

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// The directories of processes in /proc. Package procfs formats most of their files.

// procName is a path in the directory of a process, or of one of its threads.
type procName struct {
	process *process // nil: the path is elsewhere
	task    *thread  // nil: it is about the whole process
	rest    string   // below that directory
}

// procName resolves a clean path. The aliases in /dev lead to the caller's descriptors.
func (t *thread) procName(name string) procName {
	if n := slices.Index([]string{"/dev/stdin", "/dev/stdout", "/dev/stderr"}, name); n >= 0 {
		return procName{t.process, t, "fd/" + strconv.Itoa(n)}
	}
	if within(name, "/dev/fd") {
		return procName{t.process, t, name[len("/dev/"):]}
	}
	below, inProc := strings.CutPrefix(name, "/proc/")
	if !inProc {
		return procName{}
	}
	h := t.host
	dir, rest, _ := strings.Cut(below, "/")
	at := procName{rest: rest}
	switch isIt := func(p *process) bool { return strconv.Itoa(p.id) == dir }; {
	case dir == "thread-self":
		at.process, at.task = t.process, t
	case dir == "self" || isIt(t.process):
		at.process = t.process
	case h.rules.MinimalProc:
	case dir == "1" && h.init != nil:
		at.process, at.task = h.init.process, h.init
	case slices.ContainsFunc(h.processes, isIt):
		at.process = h.processes[slices.IndexFunc(h.processes, isIt)]
	default:
		return inThread(h.threads, below)
	}
	if below, ok := strings.CutPrefix(rest, "task/"); ok && at.process != nil && !h.rules.MinimalProc {
		return inThread(at.process.threads(), below)
	}
	return at
}

// inThread resolves a relative path that begins with the id of one of the threads.
func inThread(threads []*thread, name string) procName {
	dir, rest, _ := strings.Cut(name, "/")
	for _, t := range threads {
		if strconv.Itoa(t.id) == dir {
			return procName{t.process, t, rest}
		}
	}
	return procName{}
}

// thread returns a thread through which the real process can be asked, or nil if it has ended or the path is elsewhere.
func (n procName) thread() *thread {
	if n.task != nil || n.process == nil {
		return n.task
	}
	if threads := n.process.threads(); len(threads) > 0 {
		return threads[0]
	}
	return nil
}

// descriptor returns the number that follows a prefix such as "fd/".
func (n procName) descriptor(prefix string) (fd int, ok bool) {
	number, ok := strings.CutPrefix(n.rest, prefix)
	fd, err := strconv.Atoi(number)
	return fd, ok && err == nil && n.process != nil
}

// ownDescriptor returns the caller's descriptor that a path such as /dev/fd/3 names.
func (t *thread) ownDescriptor(name string) (fd int, ok bool) {
	at := t.procName(name)
	fd, ok = at.descriptor("fd/")
	return fd, ok && at.process == t.process
}

// specialLink returns the target of a symbolic link in /proc. That of a pipe or socket is not absolute.
func (t *thread) specialLink(name string) (target string, isLink bool) {
	at := t.procName(name)
	owner := at.thread()
	if owner == nil {
		return "", false
	}
	if fd, ok := at.descriptor("fd/"); ok {
		target, errno := owner.pathOf(fd)
		if errno == syscall.ENOTDIR {
			return unnamed(at.process.descriptors[fd].file), true
		}
		return target, errno == 0
	}
	switch {
	case at.rest == "cwd":
		return at.process.workDir(), true
	case at.rest == "exe":
		return at.process.executable, true
	case t.host.rules.MinimalProc:
	case at.rest == "root":
		return "/", true
	case name == "/proc/self":
		return strconv.Itoa(t.process.id), true
	case name == "/proc/thread-self":
		return fmt.Sprint(t.process.id, "/task/", t.id), true
	}
	return "", false
}

// unnamed returns the target of the link of a descriptor whose file has no path.
func unnamed(f file) string {
	switch st := f.stat(); st.Mode & syscall.S_IFMT {
	case syscall.S_IFSOCK:
		return fmt.Sprintf("socket:[%d]", st.Ino)
	case syscall.S_IFIFO:
		return fmt.Sprintf("pipe:[%d]", st.Ino)
	}
	kind := "file"
	switch f := f.(type) {
	case *epoll:
		kind = "eventpoll"
	case *watcher:
		return "anon_inode:inotify"
	case *signalFile:
		kind = "signalfd"
	case *counter:
		if kind = "eventfd"; f.timer != nil {
			kind = "timerfd"
		}
	}
	return "anon_inode:[" + kind + "]"
}

// memoryFileInode matches the device and the inode of shared memory in the real file maps. They differ between runs.
var memoryFileInode = regexp.MustCompile(` \w+:\w+ \d+ +(/memfd:|/dev/zero)`)

// open returns a file that package procfs does not have, or nil.
func (n procName) open(name string) file {
	owner, complete := n.thread(), !n.process.host.rules.MinimalProc
	var descriptors, ids []int
	if owner != nil && strings.HasPrefix(n.rest, "fd") {
		descriptors = owner.openDescriptors()
	}
	switch fd, isInfo := n.descriptor("fdinfo/"); {
	case n.rest == "fd" || n.rest == "fdinfo" && complete:
		return listingOf(name, numerals(descriptors))
	case isInfo && complete && slices.Contains(descriptors, fd):
		return &snapshot{path: name, content: owner.descriptorInfo(fd)}
	case n.rest == "task":
		for _, t := range n.process.threads() {
			ids = append(ids, t.id)
		}
		return listingOf(name, numerals(ids))
	case n.rest == "maps": // glibc finds the main thread's stack there
		return &snapshot{path: name, content: memoryFileInode.ReplaceAll(n.process.host.simulatedMaps(owner.realProcFile(n.rest)), []byte(" 00:00 0 $1"))}
	case n.rest == "auxv" && !n.process.host.rules.NoAuxiliaryVector:
		return &snapshot{path: name, content: n.process.auxv}
	case n.rest == "cmdline" && n.process.hasOurOptions: // scripts look for the arguments that they gave it, as with pgrep -f
		return nil
	case complete && (n.rest == "cmdline" || n.rest == "environ"): // they are in its memory, where servers set their titles
		return &snapshot{path: name, content: owner.realProcFile(n.rest)}
	}
	return nil
}

// nameFile is the file comm, through which pthread_setname_np names another thread.
type nameFile struct {
	snapshot
	of *thread
}

func (f *nameFile) write(_ *thread, b []byte) (int, syscall.Errno) {
	const maxName = 15
	f.of.name = string(b[:min(len(b), maxName)])
	return len(b), 0
}

// realProcFile returns nothing for a nil thread.
func (t *thread) realProcFile(name string) []byte {
	switch {
	case t == nil:
		return nil
	case t == t.host.init:
		return t.host.initFile(name)
	}
	return t.ProcFile(name)
}

func (t *thread) descriptorInfo(fd int) []byte {
	d, errno := t.original(fd)
	if errno != 0 {
		return nil
	}
	position, flags := 0, d.flags|int(bitIf(t.process.descriptors[fd].closeOnExec, syscall.O_CLOEXEC))
	if f, ok := d.file.(seekable); ok {
		position, _ = f.seek(0, 1)
	}
	return fmt.Appendf(nil, "pos:\t%d\nflags:\t0%o\nmnt_id:\t1\n", position, flags)
}

// withProcessEntries adds the names that this file provides to those that procfs has in a directory.
func (t *thread) withProcessEntries(dir string, names []string) []string {
	switch {
	case t.host.rules.MinimalProc:
	case dir == "/proc/self":
		names = append(names, "cwd", "environ", "exe", "fd", "fdinfo", "maps", "net", "root", "task")
		if !t.host.rules.NoAuxiliaryVector {
			names = append(names, "auxv")
		}
	case dir == "/proc":
		names = slices.DeleteFunc(names, func(name string) bool { return name == strconv.Itoa(t.process.id) })
		if t.host.init != nil {
			names = append(names, "1")
		}
		for _, p := range t.host.processes {
			names = append(names, strconv.Itoa(p.id))
		}
	}
	return names
}

func (t *thread) openDescriptors() []int { return slices.Sorted(maps.Keys(t.process.descriptors)) }

func numerals(numbers []int) (all []string) {
	for _, n := range numbers {
		all = append(all, strconv.Itoa(n))
	}
	return all
}

// view returns what the caller finds in /proc, with a process or thread at /proc/self.
func (t *thread) view(of procName) procfs.View {
	h, p := t.host, of.process
	h.opens++
	v := procfs.View{
		Host: h.about, Random: h.key.Of("uuid").Int(h.opens),
		Process: procfs.Process{PID: p.id, Parent: p.parentID(), Args: p.args, Started: time.Duration(h.started), Threads: len(p.threads())},
	}
	v.Host.Uptime = time.Duration(h.now())
	v.Host.Boot = h.wallClock().Add(-v.Host.Uptime)
	if h.rules.MinimalProc {
		return v
	}
	of.describe(&v.Process, t)
	v.Sockets = h.sockets.Statuses
	return v
}

// describe adds the details of a process or thread.
func (n procName) describe(about *procfs.Process, reader *thread) {
	p, owner := n.process, n.thread()
	about.Started, about.ProcessorTime = time.Duration(p.started), time.Duration(p.used)
	about.Name, about.Group, about.Session = p.command, p.group, p.session
	about.UID, about.GID, about.Umask = int(p.host.user().uid), int(p.host.user().gid), p.umask
	if owner != nil {
		about.UID, about.GID = int(owner.uids[effectiveID]), int(owner.gids[effectiveID])
	}
	switch {
	case owner == nil:
		about.State = procfs.Zombie
	case p.stopped:
		about.State = procfs.Stopped
	case owner != reader:
		about.State = procfs.Sleeping
	}
	if owner != nil {
		about.Name = cmp.Or(owner.name, p.command)
	}
	if n.task != nil {
		about.Task = n.task.id
	}
	if own := p.terminal(); own != nil {
		about.Terminal, about.Foreground = own.device(), own.foreground
	}
}
