//go:build linux && (amd64 || arm64)

package abi

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestFlagsOfOpenAreTranslatedBothWays(t *testing.T) {
	for native, portable := range map[int]int{
		syscall.O_DIRECT: 0x4000, syscall.O_DIRECTORY: 0x10000, syscall.O_NOFOLLOW | syscall.O_CREAT: 0x20040, syscall.O_CLOEXEC: 0x80000,
	} {
		assert.Equal(t, portable, PortableFlags(native))
		assert.Equal(t, native, NativeFlags(portable))
	}
}

func TestNumbersAndNamesAgree(t *testing.T) {
	names := CallNames()
	for number, name := range map[int]string{
		syscall.SYS_READ: "read", syscall.SYS_CLONE: "clone", syscall.SYS_PRLIMIT64: "prlimit64", SysFstatat: "newfstatat", SysStatx: "statx",
		SysRenameat2: "renameat2", SysGetcpu: "getcpu", SysProcessVMReadv: "process_vm_readv", SysProcessVMWritev: "process_vm_writev",
		SysSeccomp: "seccomp", SysMemfdCreate: "memfd_create", 424: "pidfd_send_signal", 452: "fchmodat2",
	} {
		assert.Equal(t, name, names[number])
	}
	for number, name := range map[int]string{
		SysOpen: "open", SysCreat: "creat", SysStat: "stat", SysMkdir: "mkdir", SysUnlink: "unlink", SysRename: "rename",
		SysFork: "fork", SysVfork: "vfork", SysTime: "time",
	} {
		if number < len(names) {
			assert.Equal(t, name, names[number])
		} else {
			assert.NotContains(t, names, name)
		}
	}
}
