//go:build zoobreak_exact

package exact

import _ "unsafe" // for linkname

// HookSyncPoints has f called by every goroutine of a guest before it locks a mutex, selects or uses
// a channel, also from within f. Nil removes the hook.
func HookSyncPoints(f func()) { pointHook = f }

// HookPanic has f called when a goroutine of a guest has run its deferred calls without recovering
// from a panic. If f returns, the operating system's process crashes as usual.
func HookPanic(f func(value any)) { panicHook = f }

// HookExit has f called at the start of os.Exit, whoever calls it.
func HookExit(f func(code int)) { exitHook = f }

// OutsideWakes counts the channel operations by which a goroutine or timer outside a bubble has
// woken a guest in it. They happen in real time, so they make a run nondeterministic.
func OutsideWakes() uint64 { return outsideWakes() }

//go:linkname pointHook runtime.exactPointHook
var pointHook func()

//go:linkname panicHook runtime.exactPanicHook
var panicHook func(value any)

//go:linkname exitHook os.exactExitHook
var exitHook func(code int)

//go:linkname outsideWakes runtime.exactOutsideWakes
func outsideWakes() uint64
