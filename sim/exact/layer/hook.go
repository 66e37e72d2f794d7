//go:build zoobreak_exact && linux && (amd64 || arm64)

package layer

import (
	"syscall"
	_ "unsafe" // for linkname
)

func init() {
	if givenDir == "" {
		return
	}
	current = newLayer(givenDir, "/tmp", getenv("TMPDIR"), getenv("GOTMPDIR"))
	current.keep(givenCache)
	current.keep(getenv("GOCOVERDIR"))
	syscallHook, startHook, hooksAllSyscalls = current.systemCall, endWithParent, true
	current.hooked = &hooksAllSyscalls
}

func getenv(name string) string {
	value, _ := syscall.Getenv(name)
	return value
}

// endWithParent also reaches a child that leaves the worker's process group.
func endWithParent(given *syscall.SysProcAttr) *syscall.SysProcAttr {
	if current.isPaused() {
		return given
	}
	var own syscall.SysProcAttr
	if given != nil {
		own = *given
	}
	own.Pdeathsig = syscall.SIGKILL
	return &own
}

//go:linkname hooksAllSyscalls runtime.exactHooksAllSyscalls
var hooksAllSyscalls bool

//go:linkname syscallHook syscall.exactLayerHook
var syscallHook func(trap uintptr, args [6]uintptr, text func(int) string, call func([6]uintptr) (uintptr, syscall.Errno)) (uintptr, syscall.Errno, bool)

//go:linkname startHook os.exactStartHook
var startHook func(*syscall.SysProcAttr) *syscall.SysProcAttr
