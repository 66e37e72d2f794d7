//go:build linux && (amd64 || arm64)

package trap

import (
	"bytes"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// vmThread is the name of the thread that collects a JVM's garbage. It starts after the JVM has checked its class-data
// archive, and before any Java code runs.
const vmThread = "VM Thread"

// dumpPatience is for the JVM that dumps an archive, which computes for seconds without a system call. With the usual patience,
// the speed of the machine would decide whether there is an archive, and so what a seed does.
const dumpPatience = 2 * time.Minute

// jvmStart is a call of execve that may start a JVM.
type jvmStart struct {
	args      []string
	env       func() []string // is called only for a JVM
	pointers  []uint64        // the addresses of the arguments, if they are in the caller's memory
	isCommand bool
}

// addJVMOptions puts our options before those of a JVM. A health check gets no archive, because its start is not worth one.
func (t *thread) addJVMOptions(e *executable, s jvmStart) {
	if e.Before != nil || len(s.args) == 0 || !program.IsJDKCommand(e.name) {
		return
	}
	p, isCheck := t.host.program, t.host.health.includes(t.process)
	jvm := program.Program{Path: e.name, Args: s.args, Dir: p.Dir, WorkDir: t.process.workDir(), Container: p.Container, View: p.View}
	if t.host.rules.JVMOptionsInEnvironment {
		if p.JVMOptions != nil && path.Base(e.name) == "java" && !isCheck {
			jvm.Env = s.env()
			e.Before = slices.Concat(s.args[:1], p.FormerJVMOptions(&jvm))
		}
		return
	}
	jvm.Args, jvm.Env = t.withLongArguments(s.args, s.pointers), s.env()
	inStartup, isDelayed := t.host.guest.branch == nil, t.host.guest.config.Delays != nil
	e.jvm = p.Launch(&program.JVM{
		Program: jvm, Host: jvmHost{t}, IsCommand: s.isCommand, InStartup: inStartup, InBoot: t.host.boot != nil, IsDelayed: isDelayed,
		HasCarriers: !t.host.rules.NarrowDelays, MayRehearse: !t.host.rules.UnrehearsedJVMs,
		RehearsesSelectors: t.host.rules.RehearsedSelectors,
	}, isCheck)
	e.jvm.Unlisted = slices.Concat(e.jvm.Unlisted, p.Unlisted)
}

// withLongArguments reads the strings that were too long for thread.arguments, as class paths often are.
func (t *thread) withLongArguments(all []string, pointers []uint64) []string {
	const pageSize, longest = 4096, 128 << 10
	all = slices.Clone(all)
	for i, address := range pointers {
		var text []byte
		for all[i] == "" && len(text) < longest {
			page := make([]byte, pageSize-address%pageSize) // the next one need not be mapped
			if !t.Read(address, page) {
				break
			}
			part, _, ends := bytes.Cut(page, []byte{0})
			text, address = append(text, part...), address+uint64(len(page))
			if ends {
				all[i] = string(text)
				break
			}
		}
	}
	return all
}

// environmentAt returns a function that reads the environment of a call of execve.
func (t *thread) environmentAt(envp uint64) func() []string {
	return func() []string {
		pointers, env := t.arguments(envp)
		if t.host.rules.JVMOptionsInEnvironment {
			return env
		}
		return t.withLongArguments(env, pointers)
	}
}

// jvmHost implements program.JVMHost.
type jvmHost struct{ t *thread }

func (h jvmHost) IsDirectory(name string) bool {
	at, errno := h.t.resolve(atCwd, name, true)
	if errno != 0 {
		return false
	}
	st, errno := h.t.statAt(at, true)
	return errno == 0 && st.Mode&syscall.S_IFMT == syscall.S_IFDIR
}

func (h jvmHost) HasWrittenClasses() bool {
	return slices.ContainsFunc(h.t.host.guest.ChangedFiles(), func(c fs.Change) bool { return strings.HasSuffix(c.Path, ".class") })
}

func (h jvmHost) MayHaveReplaced(names []string) bool {
	isWithin := func(name, dir string) bool { return strings.HasPrefix(name+"/", strings.TrimSuffix(dir, "/")+"/") }
	return slices.ContainsFunc(h.t.host.guest.ChangedFiles(), func(c fs.Change) bool {
		mayHaveClasses := c.Target != "" || c.From != "" || strings.HasSuffix(c.Path, ".jar")
		return mayHaveClasses && slices.ContainsFunc(names, func(name string) bool { return isWithin(name, c.Path) || isWithin(c.Path, name) })
	})
}

// hidesListing reports whether a JVM must fail to open a directory of its class path, and so takes it for empty. Its launcher,
// which is the first thread, still lists directories for wildcards. So does Java code, which runs later.
func (t *thread) hidesListing(at location) bool {
	p := t.process
	if len(p.unlisted) == 0 || t.id == p.id {
		return false
	}
	hasStarted := slices.ContainsFunc(t.host.threads, func(o *thread) bool { return o.process == p && o.name == vmThread })
	if hasStarted && !t.host.program.IsDump {
		p.unlisted = nil
		return false
	}
	opened, errno := t.statAt(at, true)
	return errno == 0 && slices.ContainsFunc(p.unlisted, func(dir string) bool {
		at, errno := t.resolve(atCwd, dir, true)
		if errno != 0 {
			return false
		}
		st, errno := t.statAt(at, true)
		return errno == 0 && st.Dev == opened.Dev && st.Ino == opened.Ino
	})
}

// A loop that allocates makes system calls only when the JVM collects, so it is never parked, and those few calls let almost no
// time pass. Filling a young generation takes milliseconds on a real machine. So after some collections without a pause or a
// file read, each one makes the host rest. The rests double until a collection, of about two turns, takes as long as a real one.
const freeCollectorTurns, collectorTurnsPerStep, collectorSteps = 128, 32, 4

// collector counts the turns of a JVM's collecting thread since the host was idle, or read a real file.
type collector struct {
	turns, realReads int
	allocator        *thread // the last other one that ran
}

// restAfterCollecting is called when a thread has had a turn.
func (h *host) restAfterCollecting(ran *thread) {
	if ran.name != vmThread || h.rules.CollectionsTakeNoTime {
		h.collector.allocator = ran
		return
	}
	if h.collector.realReads != h.realReads {
		h.collector = collector{realReads: h.realReads}
	}
	h.collector.turns++
	if over := h.collector.turns - freeCollectorTurns; over > 0 {
		rest := time.Millisecond << min(over/collectorTurnsPerStep, collectorSteps)
		h.restUntil = max(h.restUntil, h.mono+int64(rest), h.now())
		if t := h.collector.allocator; t != nil {
			t.restsFor(rest)
		}
	}
}

// statOfJar answers the JVM that dumps an archive from memory. For each class it compares the jar with all earlier ones of the
// class path, which makes up most of its system calls. It changes no jar.
func (t *thread) statOfJar(a pathArg) (st syscall.Stat_t, isJar bool) {
	h := t.host
	name, _ := t.String(t.Args[a.index]) // the ordinary path reports a bad address
	if !strings.HasPrefix(name, "/") || !strings.HasSuffix(name, ".jar") {
		return st, false
	}
	if st, isJar = h.dumpedJars[name]; isJar {
		return st, true
	}
	at, errno := t.locateArg(a, true)
	if errno == 0 {
		st, errno = t.statAt(at, true)
	}
	if errno != 0 {
		return st, false
	}
	h.dumpedJars[name] = t.withOwner(st)
	return h.dumpedJars[name], true
}
