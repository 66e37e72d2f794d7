//go:build linux && (amd64 || arm64)

package trap_test

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
)

// expectOfPython checks the output of a script, which is the same on Linux. Unlike Go, Python uses the C library, and can
// have a single thread.
func expectOfPython(t *testing.T, want, script string) {
	const python = "/usr/bin/python3"
	if _, err := exec.LookPath(python); err != nil {
		t.Skip(err)
	}
	if netns.Enter(t) {
		const imports = "import ctypes, mmap, os, select, signal, socket, struct, tempfile, threading, time\nlibc = ctypes.CDLL(None)"
		assert.Equal(t, want, run(t, 1, python, "-c", imports+script))
	}
}

func TestAThreadCanBeCanceled(t *testing.T) {
	expectOfPython(t, "0 0", `
thread = ctypes.c_ulong()
libc.pthread_create(ctypes.byref(thread), None, libc.pause, None)
time.sleep(1)
print(libc.pthread_cancel(thread), libc.pthread_join(thread, None))`)
}

func TestSetgidReachesAllThreads(t *testing.T) {
	expectOfPython(t, "done", `
threading.Thread(target=time.sleep, args=(9999,), daemon=True).start()
time.sleep(1)
os.setgid(os.getgid())
print("done")`)
}

func TestAChildRaisesOneSIGCHLD(t *testing.T) {
	expectOfPython(t, "1", `
r, w = os.pipe2(os.O_NONBLOCK)
signal.signal(signal.SIGCHLD, lambda *_: None)
signal.set_wakeup_fd(w)
if os.fork() == 0:
    time.sleep(1)
    os._exit(0)
signal.pause()
print(len(os.read(r, 9)))`)
}

func TestIgnoringSIGCHLDLeavesNoZombie(t *testing.T) {
	expectOfPython(t, "-1 -1", `
signal.signal(signal.SIGCHLD, signal.SIG_IGN)
child = os.fork()
if child == 0:
    os._exit(0)
print(libc.wait(None), libc.kill(child, 0))`)
}

func TestTheMaskOfAWaitLetsASignalThrough(t *testing.T) {
	expectOfPython(t, "-1 -1 2", `
with tempfile.TemporaryFile() as f:
    f.truncate(1)
    mmap.mmap(f.fileno(), 1).close()
r, w = os.pipe()  # r has the number of the mapped file
e, caught, no_signals = select.epoll(), [], bytes(128)
signal.signal(signal.SIGALRM, lambda *_: caught.append(1))
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
signal.alarm(1)
polled = libc.ppoll(struct.pack("ihh", r, select.POLLIN, 0), 1, None, no_signals)
signal.alarm(1)
print(polled, libc.epoll_pwait(e.fileno(), bytes(12), 1, -1, no_signals), len(caught))`)
}

func TestAnInterruptedSelectReportsTheTimeLeft(t *testing.T) {
	expectOfPython(t, "-1 2", `
signal.signal(signal.SIGALRM, lambda *_: None)
signal.alarm(1)
left = (ctypes.c_long * 2)(3, 500000)
print(libc.select(0, None, None, None, left), left[0])`)
}

func TestSelectStaysWithinItsSets(t *testing.T) {
	expectOfPython(t, "0 8192", `
memory = ctypes.create_string_buffer(bytes(128) + b"x" * 8192)
print(libc.select(65536, memory, None, None, (ctypes.c_long * 2)()), memory.raw.count(b"x"))`)
}

func TestAShortWaitForAllKeepsItsBytes(t *testing.T) {
	expectOfPython(t, "b'ab' b'cd'", `
a, b = socket.socketpair()
signal.signal(signal.SIGALRM, lambda *_: None)
signal.alarm(1)
b.send(b"ab")
interrupted = a.recv(4, socket.MSG_WAITALL)
a.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 1, 0))
b.send(b"cd")
print(interrupted, a.recv(4, socket.MSG_WAITALL))`)
}
