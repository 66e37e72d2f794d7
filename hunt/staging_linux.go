//go:build amd64 || arm64

package hunt

import (
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// exchange swaps two directories, in one step on the file systems that can.
func exchange(staged, dir string) error {
	const renameExchange = 2
	cwd := -100
	from, err := syscall.BytePtrFromString(staged)
	if err != nil {
		return err
	}
	to, err := syscall.BytePtrFromString(dir)
	if err != nil {
		return err
	}
	_, _, errno := syscall.Syscall6(abi.SysRenameat2, uintptr(cwd), uintptr(unsafe.Pointer(from)), uintptr(cwd), uintptr(unsafe.Pointer(to)), renameExchange, 0)
	if errno != 0 {
		return exchangeInSteps(staged, dir)
	}
	return nil
}
