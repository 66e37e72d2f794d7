//go:build zoobreak_exact

package exact

import _ "unsafe" // for linkname

// HookSyncPoints has f called before a goroutine selects, uses a channel or locks a mutex that is not package-level,
// also from within f. It applies to the processes for which HookSyncPointsOf has turned it on.
func HookSyncPoints(f func()) { pointHook = f }

// HookSyncPointsOf turns the hook of HookSyncPoints on or off for a process of the caller's bubble.
func HookSyncPointsOf(process int, on bool) { hookPoints(int32(process), on) }

// HookIdentity sets the function that answers os.Hostname and os.Getpid for guests.
func HookIdentity(f func() (hostname string, pid int)) { identityHook = f }

// HookPanic has f called when a goroutine of a guest has run its deferred calls without recovering
// from a panic. If f returns, the operating system's process crashes as usual.
func HookPanic(f func(value any)) { panicHook = f }

// HookExit has f called at the start of os.Exit, whoever calls it.
func HookExit(f func(code int)) { exitHook = f }

// HookInputs has f called for each variable and file that any goroutine reads through package os. Op is that of go test's log.
func HookInputs(f func(op, name string)) { inputHook = f }

// HideBubbles leaves the goroutines of all bubbles out of runtime.Stack from now on.
func HideBubbles() { hidesBubbles = true }

//go:linkname inputHook internal/testlog.exactInputHook
var inputHook func(op, name string)

//go:linkname hidesBubbles runtime.exactHidesBubbles
var hidesBubbles bool

// OutsideWakes counts the channel operations by which a goroutine or timer outside a bubble has
// woken a guest in it. They happen in real time, so they make a run nondeterministic.
func OutsideWakes() uint64 { return outsideWakes() }

//go:linkname pointHook runtime.exactPointHook
var pointHook func()

//go:linkname hookPoints runtime.exactHookPoints
func hookPoints(process int32, on bool)

//go:linkname identityHook os.exactIdentityHook
var identityHook func() (hostname string, pid int)

//go:linkname panicHook runtime.exactPanicHook
var panicHook func(value any)

//go:linkname exitHook os.exactExitHook
var exitHook func(code int)

//go:linkname outsideWakes runtime.exactOutsideWakes
func outsideWakes() uint64
