package goclient

import (
	"os"
	"syscall"
)

// standardInput returns a file on which a goroutine waits in the poller. A blocking read would keep the only processor until
// the runtime's monitor takes it away, and so delay the other goroutines.
func standardInput() *os.File {
	_ = syscall.SetNonblock(syscall.Stdin, true) // it works without that too
	return os.NewFile(uintptr(syscall.Stdin), "orders")
}
