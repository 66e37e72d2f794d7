//go:build linux && (amd64 || arm64)

package trap_test

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestProcessesSeeEachOther(t *testing.T) {
	expectAsOnLinux(t, []scriptCase{
		{"a child, until it is reaped", `
pid = child(os.setsid)
at = f"/proc/{pid}/"
def stat(): return open(at + "stat").read().split()
def uptime(): return float(open("/proc/uptime").read().split()[0])
os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT)
print(stat()[2], stat()[3:6] == [str(os.getpid()), str(pid), str(pid)], 0 <= uptime() - int(stat()[21]) / 100 < 60, str(pid) in os.listdir("/proc"))
os.waitpid(pid, 0)
print(error(stat), str(pid) in os.listdir("/proc"))`, "Z True True True\nENOENT False"},
		{"its program and descriptors", `
import subprocess
p = subprocess.Popen(["title", "-"], executable="/bin/cat", stdin=subprocess.PIPE, stdout=subprocess.PIPE, cwd="/usr", env={"A": "b"}, bufsize=0)
p.stdin.write(b"x"); p.stdout.read(1)
at = f"/proc/{p.pid}/"
print([open(at + name).read() for name in ("comm", "cmdline", "environ")], os.readlink(at + "cwd"), os.path.samefile(at + "exe", "/bin/cat"))
print(os.readlink(at + "fd/0") == "pipe:[%d]" % os.fstat(p.stdin.fileno()).st_ino, os.listdir(at + "fd"), os.listdir(at + "task") == [str(p.pid)])
p.communicate()`, `['cat\n', 'title\x00-\x00', 'A=b\x00'] /usr True` + "\nTrue ['0', '1', '2'] True"},
		{"a thread", `
import threading
def work():
    libc.prctl(15, b"worker")
    at = "/proc/" + os.readlink("/proc/thread-self")
    print(open(at + "/comm").read().strip(), open(at + "/stat").read().split()[0] == str(threading.get_native_id()), open("/proc/self/comm").read().strip())
t = threading.Thread(target=work); t.start(); t.join()
t, name = threading.Thread(target=time.sleep, args=(99,), daemon=True), ctypes.create_string_buffer(16)
t.start()
print(libc.pthread_setname_np(ctypes.c_ulong(t.ident), b"other"), libc.pthread_getname_np(ctypes.c_ulong(t.ident), name, 16), name.value)`, "worker True python3\n0 0 b'other'"},
		{"sockets", `
l = create_server(("127.0.0.1", 4660)); c = create_connection(l.getsockname()); s = l.accept()[0]
c.send(b"abc"); select.select([s], [], [])
rows = {int(f[9]): f for f in map(str.split, open("/proc/net/tcp").readlines()[1:])}
for each in l, s:
    row = rows[os.fstat(each.fileno()).st_ino]
    print(row[1], row[3], row[4][9:])
u = socket(AF_UNIX); u.bind(b"\0listed"); u.listen()
print([f[3:6] for f in map(str.split, open("/proc/self/net/unix")) if f[-1] == "@listed"], open("/proc/net/if_inet6").read().split()[::5])`,
			"0100007F:1234 0A 00000000\n0100007F:1234 01 00000003\n[['00010000', '0001', '01']] ['00000000000000000000000000000001', 'lo']"},
	})
}

func TestTheMapOfMemoryIsTheSameInEachRun(t *testing.T) {
	assert.Equal(t, run(t, 1, "cat", "/proc/self/maps"), run(t, 1, "cat", "/proc/self/maps"))
}

func TestToolsListProcessesAndSockets(t *testing.T) {
	for _, tool := range []string{"ps", "pgrep", "ss", "ip", "lsof"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skip(err)
		}
	}
	const prelude = `
import subprocess
def tool(line): return subprocess.run(line.split(), stdout=subprocess.PIPE, text=True).stdout.replace(str(os.getpid()), "PID").split()
`
	expectAsOnLinux(t, []scriptCase{
		{"ps", prelude + `
p = subprocess.Popen(["sleep", "99"])
time.sleep(0.1)
print(tool(f"ps -o ppid=,args= -p {p.pid}"), tool(f"pgrep -c -P {os.getpid()} -x sleep"))
p.kill()`, "['PID', 'sleep', '99'] ['1']"},
		{"ss and lsof", prelude + `
l, other = create_server(("", 4444), backlog=5), create_server(("::1", 4445), family=AF_INET6, backlog=6)
u = socket(AF_UNIX); u.bind(b"\0tool"); u.listen(7)
print(*tool("ss -nlptH sport = :4444"), *tool("ss -nltH6"), *tool("ss -lxH")[:5])
print(tool("lsof -w -Pnl -i :4444 -Fpn"), tool("ip -brief address show lo")[2:])`,
			`LISTEN 0 5 0.0.0.0:4444 0.0.0.0:* users:(("python3",pid=PID,fd=3)) LISTEN 0 6 [::1]:4445 [::]:* u_str LISTEN 0 7 @tool` +
				"\n['pPID', 'n*:4444'] ['127.0.0.1/8', '::1/128']"},
	})
}
