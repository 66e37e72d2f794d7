//go:build linux && (amd64 || arm64)

package trap_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const socketPrelude = `
import array, ctypes, errno, fcntl, os, select, signal, struct, sys, time
from socket import *
libc = ctypes.CDLL(None, use_errno=True)
def error(f, *args):
    try:
        return f(*args)
    except OSError as e:
        return errno.errorcode[e.errno]
def child(f):
    pid = os.fork()
    if pid == 0:
        f()
        os._exit(0)
    return pid
`

// scriptCase is a Python script with its output.
type scriptCase struct{ name, script, want string }

// expectAsOnLinux runs each script on the real kernel and in the simulation.
func expectAsOnLinux(t *testing.T, cases []scriptCase) {
	slowtest.EndToEnd(t)
	const python = "/usr/bin/python3"
	if _, err := exec.LookPath(python); err != nil {
		t.Skip(err)
	}
	if !netns.Enter(t) {
		return
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			args := []string{python, "-S", "-u", "-c", socketPrelude + c.script}
			ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
			defer cancel()
			command := exec.CommandContext(ctx, python, args[1:]...)
			command.WaitDelay = time.Second
			real, err := command.CombinedOutput()
			require.NoError(t, err, "%s", real)
			assert.Equal(t, c.want, strings.TrimSpace(string(real)), "on Linux")
			assert.Equal(t, c.want, run(t, 1, args...), "simulated")
		})
	}
}

func TestPassingDescriptors(t *testing.T) {
	expectAsOnLinux(t, []scriptCase{
		{"every kind reaches another process", `
a, b = socketpair()
def receive():
    pipe, sock, counter, real, poller = recv_fds(b, 1, 5)[1]
    os.write(pipe, b"p"); os.write(sock, b"s"); os.eventfd_write(counter, 7)
    print(os.read(real, 2), len(select.epoll.fromfd(poller).poll(0)))
pid = child(receive)
(r, w), (c, d), counter, poller = os.pipe(), socketpair(), os.eventfd(0), select.epoll()
real = os.open("/etc/passwd", os.O_RDONLY)
os.read(real, 2)
poller.register(counter, select.EPOLLIN)
send_fds(a, [b"x"], [w, d.fileno(), counter, real, poller.fileno()])
os.close(w); d.close(); os.close(real)
os.waitpid(pid, 0)
print(os.read(r, 9), os.read(r, 9), c.recv(9), c.recv(9), os.eventfd_read(counter))`, "b'ot' 1\nb'p' b'' b's' b'' 7"},
		{"a read stops after descriptors", `
a, b = socketpair()
a.send(b"ab"); send_fds(a, [b"cd"], [1]); a.send(b"ef"); send_fds(a, [b"gh"], [1, 2])
for size in 9, 3, 9:
    data, fds, _, _ = recv_fds(b, size, 9)
    print(data, len(fds))`, "b'abcd' 1\nb'efg' 2\nb'h' 0"},
		{"what nobody receives is closed", `
for kind in SOCK_STREAM, SOCK_DGRAM, SOCK_SEQPACKET:
    for drop in socket.close, lambda s: s.recv(1), lambda s: print(s.recvmsg(1, CMSG_LEN(4))[2] == MSG_CTRUNC, end=" "):
        (a, b), (r, w) = socketpair(type=kind), os.pipe2(os.O_NONBLOCK)
        send_fds(a, [b"x"], [1, w])
        os.close(w)
        assert error(os.read, r, 1) == "EAGAIN"
        drop(b)
        assert os.read(r, 1) == b""
print("closed")`, "True True True closed"},
		{"a sender that dies while it waits", `
(a, b), (r, w) = socketpair(), os.pipe()
while error(a.send, bytes(9999), MSG_DONTWAIT) != "EAGAIN": pass
pid = child(lambda: send_fds(a, [b"x"], [w]))
os.close(w); time.sleep(0.02); os.kill(pid, 9)
print(os.read(r, 1))`, "b''"},
		{"flags and errors", `
a, b = socketpair()
print(error(send_fds, a, [b"x"], [1, 99]), error(send_fds, a, [b"x"], [1] * 254))
send_fds(a, [b"x"], [1])
for flags in MSG_PEEK, MSG_CMSG_CLOEXEC:
    print(os.get_inheritable(array.array("i", b.recvmsg(1, 99, flags)[1][0][2])[0]))`, "EBADF EINVAL\nTrue\nFalse"},
		{"credentials", `
l = socket(AF_UNIX); l.bind(b"\0credentials"); l.setsockopt(SOL_SOCKET, SO_PASSCRED, 1); l.listen()
def peer(s): return struct.unpack("3i", s.getsockopt(SOL_SOCKET, SO_PEERCRED, 12))
def connect():
    c = socket(AF_UNIX); c.connect(b"\0credentials")
    print(peer(c)[0] == os.getppid())
    os.waitpid(child(lambda: c.send(b"a")), 0)
    c.sendmsg([b"b"], [(SOL_SOCKET, SCM_CREDENTIALS, struct.pack("3i", os.getpid(), os.getuid(), os.getgid()))])
pid = child(connect)
os.waitpid(pid, 0)
s = l.accept()[0]
print(peer(s) == (pid, os.getuid(), os.getgid()), peer(socket(AF_UNIX)))
for _ in range(2):
    data, [(_, kind, sender)], _, _ = s.recvmsg(9, 99)
    print(data, kind == SCM_CREDENTIALS, struct.unpack("3i", sender) == peer(s))`, "True\nTrue (0, -1, -1)\nb'a' True False\nb'b' True True"},
	})
}

func TestMessagesAndBuffers(t *testing.T) {
	expectAsOnLinux(t, []scriptCase{
		{"each write is charged", `
a, b = socketpair()
a.setsockopt(SOL_SOCKET, SO_SNDBUF, 100000)
n = 0
while error(a.send, b"x", MSG_DONTWAIT) == 1: n += 1
b.recv(10)
print(150 < n < 400, select.select([], [a], [], 0)[1], a.send(b"x", MSG_DONTWAIT), len(b.recv(999)) == n - 9)`, "True [] 1 True"},
		{"several messages in one call", `
def headers(buffers):
    vectors = [(ctypes.c_size_t * 2)(ctypes.addressof(b), len(b)) for b in buffers]
    return ctypes.create_string_buffer(b"".join(struct.pack("16xPN32x", ctypes.addressof(v), 1) for v in vectors)), vectors
a, b = socketpair(type=SOCK_DGRAM)
sent, got = [ctypes.create_string_buffer(s, len(s)) for s in (b"a", b"bc", b"def")], [ctypes.create_string_buffer(9) for _ in range(4)]
out, into = headers(sent), headers(got)
WAITFORONE = 0x10000
print(libc.sendmmsg(a.fileno(), out[0], 3, 0), libc.recvmmsg(b.fileno(), into[0], 4, WAITFORONE, None), [g.value for g in got], into[0].raw[56::64])
child(lambda: [(time.sleep(0.01), a.send(b"x")) for _ in range(2)])
print(libc.recvmmsg(b.fileno(), into[0], 2, 0, None))`, `3 3 [b'a', b'bc', b'def', b''] b'\x01\x02\x03\x00'` + "\n2"},
		{"epoll instances cannot watch each other", `
a, b = select.epoll(), select.epoll()
a.register(b)
print(error(b.register, a), a.poll(0))`, "ELOOP []"},
		{"the addresses of a datagram", `
PKTINFO, RECVTTL, TIMESTAMP = 8, 12, 29
a, b = socket(type=SOCK_DGRAM), socket(type=SOCK_DGRAM)
b.bind(("", 0))
for level, option in (SOL_IP, PKTINFO), (SOL_IP, RECVTTL), (SOL_SOCKET, TIMESTAMP): b.setsockopt(level, option, 1)
a.sendmsg([b"x"], [(SOL_IP, PKTINFO, bytes(4) + inet_aton("127.0.0.3") + bytes(4))], 0, ("127.0.0.2", b.getsockname()[1]))
_, (stamp, info, ttl), _, source = b.recvmsg(1, 999)
print(source[0], inet_ntoa(info[2][8:]), ttl[2][0], 0 <= time.time() - struct.unpack("2l", stamp[2])[0] < 60)`, "127.0.0.3 127.0.0.2 64 True"},
		{"the queue of errors", `
for family, host, option in (AF_INET, "127.0.0.1", (SOL_IP, 11)), (AF_INET6, "::1", (IPPROTO_IPV6, 25)):
    s = socket(family, SOCK_DGRAM)
    s.setsockopt(*option, 1)
    s.sendto(b"lost", (host, 9))
    select.select([s], [], [])
    _, [(level, kind, cause)], flags, to = s.recvmsg(9, 99, MSG_ERRQUEUE)
    print((level, kind) == option, list(cause[:8]), flags == MSG_ERRQUEUE, to[1], error(s.recv, 1, MSG_DONTWAIT))`,
			"True [111, 0, 0, 0, 2, 3, 3, 0] True 9 EAGAIN\nTrue [111, 0, 0, 0, 3, 1, 4, 0] True 9 EAGAIN"},
	})
}

func TestAPassedDescriptorChangesNoRealFile(t *testing.T) {
	slowtest.EndToEnd(t)
	if _, err := exec.LookPath("/usr/bin/python3"); err != nil {
		t.Skip(err)
	}
	if !netns.Enter(t) {
		return
	}
	dir := t.TempDir()
	file := filepath.Join(dir, "file")
	require.NoError(t, os.WriteFile(file, []byte("content"), 0o600))
	before, err := os.Stat(file)
	require.NoError(t, err)
	w := newWorld(t, 1)
	g := w.start("/usr/bin/python3", "-c", socketPrelude+`
import mmap
a, b = socketpair()
send_fds(a, [b"x"], [os.open(sys.argv[1] + name, os.O_RDONLY) for name in ("/file", "")])
f, d = recv_fds(b, 1, 2)[1]
print(os.read(f, 9), os.listdir(d))
for change in (lambda: os.write(f, b"x"), lambda: os.pwrite(f, b"x", 0), lambda: os.ftruncate(f, 0), lambda: os.fchmod(f, 0o777), lambda: os.utime(f),
        lambda: mmap.mmap(f, 1).write(b"x"), lambda: os.write(os.open(f"/proc/self/fd/{f}", os.O_WRONLY), b"x"),
        lambda: os.mkdir("new", dir_fd=d), lambda: os.unlink("file", dir_fd=d)):
    error(change)
print(error(send_fds, a, [b"x"], [510]), error(send_fds, a, [b"x"], [511]))  # they are zoobreak's own in the real process
print(error(a.sendmsg, [b"x"], [(SOL_SOCKET, SCM_CREDENTIALS, struct.pack("3i", 1, 0, 0))]))
send_fds(a, [b"x"], [f, d])
time.sleep(9999)`, dir)
	w.pass(time.Minute)
	assert.Equal(t, "b'content' ['file']\nEBADF EBADF\nEPERM", g.output())

	after, err := os.Stat(file)
	require.NoError(t, err)
	assert.Equal(t, before.Mode(), after.Mode())
	assert.Equal(t, before.ModTime(), after.ModTime())
	content, _ := os.ReadFile(file)
	assert.Equal(t, "content", string(content))
	entries, _ := os.ReadDir(dir)
	assert.Len(t, entries, 1)

	g.Close()
	held, _ := filepath.Glob("/proc/self/fd/*")
	for _, link := range held {
		target, _ := os.Readlink(link)
		assert.NotContains(t, target, dir, "a file in flight stays open")
	}
}
