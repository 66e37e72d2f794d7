//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/sim/host/trap"
)

func groupsGuest([]string) {
	before := must(syscall.Getgroups())
	groups := [2]uint32{7, 3}
	syscall.RawSyscall(syscall.SYS_SETGROUPS, 2, uintptr(unsafe.Pointer(&groups)), 0)
	_, _, errno := syscall.RawSyscall(syscall.SYS_GETGROUPS, 1, uintptr(unsafe.Pointer(&groups)), 0)
	fmt.Println(before, must(syscall.Getgroups()), errno == syscall.EINVAL)
}

func TestGroupsAreSimulated(t *testing.T) {
	assert.Equal(t, "[] [] false", run(t, 1, self("groups")...))
	w := newWorld(t, 1)
	w.adjust = func(c *trap.Config) { c.Root = true }
	g := w.start(self("groups")...)
	w.pass(time.Second)
	assert.Equal(t, "[] [3 7] true", g.output())
}

// memoryGuest gives only advice that would be harmless if it reached the kernel. Package child tests the rest.
func memoryGuest([]string) {
	const page, cold, unassigned = 4096, 20, 7
	b := must(syscall.Mmap(-1, 0, 2*page, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_PRIVATE|syscall.MAP_ANONYMOUS))
	b[0] = 1
	check(syscall.Madvise(b, syscall.MADV_DONTNEED))
	check(syscall.Madvise(b[1:], cold)) // the real kernel would refuse the address
	fmt.Println(b[0], syscall.Madvise(b, unassigned))

	var resident [3]byte
	syscall.RawSyscall(syscall.SYS_MINCORE, uintptr(unsafe.Pointer(&b[0])), page+1, uintptr(unsafe.Pointer(&resident)))
	_, _, unmapped := syscall.RawSyscall(syscall.SYS_MINCORE, page, 1, uintptr(unsafe.Pointer(&resident)))
	fmt.Println(resident, unmapped)
}

func TestAdviceAndResidency(t *testing.T) {
	assert.Equal(t, "0 invalid argument\n[1 1 0] cannot allocate memory", run(t, 1, self("memory")...))
}
