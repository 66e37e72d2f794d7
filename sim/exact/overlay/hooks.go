package overlay

import _ "embed"

var (
	//go:embed hooks.go.txt
	runtimeHooks string
	//go:embed syscalls.go.txt
	syscallHooks string
)

// processOfCaller gives a package exactProcess, which returns 0 unless a guest calls it.
const processOfCaller = `
import _ "unsafe" // for linkname

//go:linkname exactProcess runtime.exactCurrent
func exactProcess() int32
`

func init() {
	additions["runtime/zoobreak_hooks.go"] = runtimeHooks
	additions["syscall/zoobreak_linux.go"] = syscallHooks
	additions["os/zoobreak_exact.go"] = `package os

import _ "unsafe" // for linkname

//go:linkname exactExitHook
var exactExitHook func(code int)

//go:linkname exactIdentityHook
var exactIdentityHook func() (hostname string, pid int)

//go:linkname exactProcess runtime.exactCurrent
func exactProcess() int32
`
	additions["os/signal/zoobreak_exact.go"] = "package signal\n" + processOfCaller
	additions["time/zoobreak_exact.go"] = "package time\n" + processOfCaller
	edits = append(edits, hookEdits...)
}

// hookEdits let the simulator stand in for the operating system of a guest. They only call out:
// what happens then is in sim/guest, where a change does not rebuild the standard library.
var hookEdits = []edit{
	// System calls. Package os and golang.org/x/sys/unix end here too.
	prologue("syscall/syscall_linux.go", "Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno)",
		"if lo, hi := exactGuestStack(); hi != 0 { return exactSyscall(lo, hi, trap, a1, a2, a3, 0, 0, 0) }"),
	prologue("syscall/syscall_linux.go", "Syscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno)",
		"if lo, hi := exactGuestStack(); hi != 0 { return exactSyscall(lo, hi, trap, a1, a2, a3, a4, a5, a6) }"),

	// A simulated system call can take virtual time while it holds the lock of an os.File.
	prologue("runtime/sema.go", "poll_runtime_Semacquire(addr *uint32)",
		"if exactInGuest() { semacquire1(addr, false, semaBlockProfile, 0, waitReasonSyncMutexLock); return }"),

	// A guest has its own name and process id, and gets no signals.
	prologue("os/sys.go", "Hostname() (name string, err error)", "if exactProcess() != 0 { name, _ = exactIdentityHook(); return name, nil }"),
	once("os/exec.go", "func Getpid() int {", "func Getpid() int { if exactProcess() != 0 { _, pid := exactIdentityHook(); return pid };"),
	prologue("os/signal/signal.go", "Notify(c chan<- os.Signal, sig ...os.Signal)", "if exactProcess() != 0 { return }"),
	prologue("os/signal/signal.go", "Stop(c chan<- os.Signal)", "if exactProcess() != 0 { return }"),
	prologue("os/signal/signal.go", "Ignore(sig ...os.Signal)", "if exactProcess() != 0 { return }"),
	prologue("os/signal/signal.go", "Reset(sig ...os.Signal)", "if exactProcess() != 0 { return }"),

	// Computation takes no virtual time, but no real machine measures zero, and programs rely on that: they divide
	// by an elapsed time, or give it to a ticker.
	once("time/time.go", "func Since(t Time) Duration {\n", "func Since(t Time) Duration {\n\tif d := exactSince(t); d != 0 || exactProcess() == 0 {\n\t\treturn d\n\t}\n\treturn 1\n}\n\nfunc exactSince(t Time) Duration {\n"),

	// The ways in which a process ends itself.
	prologue("os/proc.go", "Exit(code int)", "if exactExitHook != nil { exactExitHook(code) }"),
	once("runtime/panic.go", "\t// ran out of deferred calls - old-school panic now\n", "\tif exactPanicHook != nil && exactInGuest() {\n\t\tp.startSP = nil // or a Goexit in the hook resumes the search for defers where this panic ended it\n\t\texactPanicHook(e)\n\t}\n\n\t// ran out of deferred calls - old-school panic now\n"),

	// A guest that waits on a channel made outside the bubble, such as a package-level one, is idle.
	once("runtime/chan.go", "\tif c.bubble != nil {\n\t\treason = waitReasonSynctestChanSend\n", "\tif c.bubble != nil || exactInGuest() {\n\t\treason = waitReasonSynctestChanSend\n"),
	once("runtime/chan.go", "\tif c.bubble != nil {\n\t\treason = waitReasonSynctestChanReceive\n", "\tif c.bubble != nil || exactInGuest() {\n\t\treason = waitReasonSynctestChanReceive\n"),
	once("runtime/select.go", "\tif gp.bubble != nil && allSynctest {\n", "\tif gp.bubble != nil && allSynctest || exactInGuest() {\n"),
	{file: "runtime/chan.go", all: true, forms: []form{{"\tgoready(gp, ", "\texactCountWake(gp)\n\tgoready(gp, "}}},
}
