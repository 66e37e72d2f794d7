//go:build linux && (amd64 || arm64)

package trap_test

import "testing"

func TestTerminals(t *testing.T) {
	const prelude = `
import termios, tty
master, slave = os.openpty()
def take(fd, size):
    b = b""
    while len(b) < size: b += os.read(fd, size - len(b))
    return b
`
	expectAsOnLinux(t, []scriptCase{
		{"lines are edited and echoed", prelude + `
print(os.isatty(slave), os.isatty(os.pipe()[0]), os.ttyname(slave).startswith("/dev/pts/"), termios.tcgetattr(slave)[:4])
os.write(master, b"ab\x7fc\rno\x15x y\x17z\npart\x04\x04")
print([os.read(slave, 99) for _ in range(4)], take(master, 29))
os.write(slave, b"out\n"); os.close(slave)
print(take(master, 5), error(os.read, master, 1))`,
			"True False True [1280, 5, 191, 35387]\n" + `[b'ac\n', b'x z\n', b'part', b''] b'ab\x08 \x08c\r\nno\x08 \x08\x08 \x08x y\x08 \x08z\r\npart'` + "\n" + `b'out\r\n' EIO`},
		{"raw mode", prelude + `
tty.setraw(slave)
os.write(master, b"\x03\r\x7f")
settings = termios.tcgetattr(slave)
print(take(slave, 3))
for settings[6][termios.VMIN], settings[6][termios.VTIME] in (0, 0), (0, 1):
    termios.tcsetattr(slave, termios.TCSANOW, settings)
    start = time.monotonic()
    print(os.read(slave, 1), time.monotonic() - start >= settings[6][termios.VTIME] / 11)
os.close(master)
print(os.read(slave, 1), error(os.write, slave, b"x"))`, `b'\x03\r\x7f'` + "\nb'' True\nb'' True\nb'' EIO"},
		{"a controlling terminal signals its foreground", prelude + `
r, w = os.pipe()
def session():
    signal.signal(signal.SIGHUP, signal.SIG_DFL)  # a test that runs under nohup inherits SIG_IGN
    os.close(master); os.setsid()
    assert error(os.open, "/dev/tty", os.O_RDWR) == "ENXIO"
    os.open(os.ttyname(slave), os.O_RDWR)
    own = os.open("/dev/tty", os.O_RDWR)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGWINCH, signal.SIGINT])
    os.write(w, b"x")
    for s in signal.SIGWINCH, signal.SIGINT:
        print(signal.sigwait([s]).name, *os.get_terminal_size(own), os.tcgetpgrp(own) == os.getpid())
    os.write(w, b"x"); time.sleep(99)
pid = child(session)
os.read(r, 1)
fcntl.ioctl(master, termios.TIOCSWINSZ, struct.pack("4H", 24, 80, 0, 0))
os.write(master, b"\x03")
os.read(r, 1); os.close(master)
print(os.waitpid(pid, 0)[1])`, "SIGWINCH 80 24 True\nSIGINT 80 24 True\n1"},
		{"a read in the background stops", prelude + `
def session():
    os.login_tty(slave)
    pid = child(lambda: (os.setpgid(0, 0), os.write(1, os.read(0, 9).upper())))
    stop = os.WSTOPSIG(os.waitpid(pid, os.WUNTRACED)[1])
    os.write(1, b"%d %s " % (stop, open(f"/proc/{pid}/stat", "rb").read().split()[2]))
    os.tcsetpgrp(0, pid); os.kill(pid, signal.SIGCONT); os.waitpid(pid, 0)
child(session)
print(take(master, 5))
os.write(master, b"x\n")
print(take(master, 6))`, `b'21 T '` + "\n" + `b'x\r\nX\r\n'`},
		{"a child that is left on a terminal is no crash", prelude + `
child(lambda: (os.close(master), os.login_tty(slave), os.write(1, b"x"), time.sleep(99)))
print(take(master, 1))`, "b'x'"},
	})
}

func TestSystemVSemaphores(t *testing.T) {
	const prelude = `
import atexit
RMID, GETPID, GETVAL, GETNCNT, GETZCNT, SETVAL, NOWAIT, UNDO = 0, 11, 12, 14, 15, 16, 0o4000, 0x1000
s = libc.semget(0, 2, 0o600)
atexit.register(libc.semctl, s, 0, RMID)
def op(*ops, timeout=None):
    failed = libc.semtimedop(s, b"".join(struct.pack("Hhh", *o) for o in ops), len(ops), timeout and struct.pack("2l", 0, timeout))
    return errno.errorcode[ctypes.get_errno()] if failed else "ok"
def values(): return [libc.semctl(s, i, GETVAL) for i in range(2)]
def waiting(kind, f):
    pid = child(f)
    while libc.semctl(s, 0, kind) == 0: time.sleep(0.001)
    return pid
`
	expectAsOnLinux(t, []scriptCase{
		{"operations take effect together or not at all", prelude + `
print(op((0, 2, 0), (1, -1, NOWAIT)), op((0, 2, 0), (1, -1, 0), timeout=1000), op((2, 1, 0)), values())
print(op((0, 2, 0), (0, -1, 0), (1, 32767, 0)), op((1, 1, 0)), values(), libc.semctl(s, 0, GETPID) == os.getpid())`,
			"EAGAIN EAGAIN EFBIG [0, 0]\nok ERANGE [1, 32767] True"},
		{"waits end", prelude + `
pid = waiting(GETNCNT, lambda: print(op((0, -1, UNDO)), values()))
libc.semctl(s, 0, SETVAL, 1); os.waitpid(pid, 0)
print(values())
pid = waiting(GETZCNT, lambda: print(op((0, 0, 0))))
op((0, -1, 0)); op((0, 1, 0)); os.waitpid(pid, 0)
pid = waiting(GETNCNT, lambda: print(op((0, -9, 0))))
libc.semctl(s, 0, RMID); os.waitpid(pid, 0)`, "ok [0, 0]\n[1, 0]\nok\nEIDRM"},
	})
}
