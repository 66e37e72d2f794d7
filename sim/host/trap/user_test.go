//go:build linux && (amd64 || arm64)

package trap_test

import "testing"

func TestCapabilities(t *testing.T) {
	expectAsOnLinux(t, []scriptCase{{"a process asks for its own by its id", numbersOf("capget") + `
if os.getuid() == 0: os.setuid(65534)
def capget(version, pid):
    header, data = (ctypes.c_int32 * 2)(version, pid), (ctypes.c_int32 * 6)(*[7] * 6)
    failed = libc.syscall(SYS_capget, header, data)
    print(errno.errorcode[ctypes.get_errno()] if failed else list(data), hex(header[0]))
capget(0x20080522, os.getpid())
capget(0x19980330, 0)
capget(0x20080522, 2**30)
capget(1, 0)`, "[0, 0, 0, 0, 0, 0] 0x20080522\n[0, 0, 0, 7, 7, 7] 0x19980330\nESRCH 0x20080522\nEINVAL 0x20080522"}})
}
