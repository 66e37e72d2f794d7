package procfs

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

var view = View{
	Host: Host{Name: "s1", Addr: netip.MustParseAddr("10.0.0.1"), NameServer: netip.MustParseAddr("10.0.0.53"),
		Boot: time.Unix(1700000000, 0), Uptime: 61050 * time.Millisecond, Key: 7},
	Process: Process{PID: 42, Parent: 1, Args: []string{"/usr/bin/a-server-with-a-long-name", "-v"}, Started: time.Second, Threads: 3},
}

func read(t *testing.T, v View, path string) string {
	t.Helper()
	b, errno := v.Read(path)
	if errno != 0 {
		t.Fatalf("%s: %v", path, errno)
	}
	return string(b)
}

func TestFilesDescribeTheView(t *testing.T) {
	for path, want := range map[string]string{
		"/etc/hosts":                   "10.0.0.1\ts1\n",
		"/etc/resolv.conf":             "nameserver 10.0.0.53\n",
		"/proc/uptime":                 "61.05 61.05\n",
		"/proc/stat":                   "cpu0 0 0 0 6105 0 0 0 0 0 0\nintr 0\nctxt 0\nbtime 1700000000\n",
		"/proc/meminfo":                "MemTotal:        4194304 kB\n",
		"/proc/42/cmdline":             "name\x00-v\x00",
		"/proc/thread-self/status":     "VmRSS:\t   65536 kB\nVmSwap:\t       0 kB\nThreads:\t3\n",
		"/proc/self/limits":            "Max open files            65536                65536                files",
		"/proc/sys/kernel/hostname":    "s1\n",
		"/proc/sys/net/core/somaxconn": "4096\n",
	} {
		if got := read(t, view, path); !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", path, want, got)
		}
	}
	for _, f := range allFiles {
		if got := read(t, View{Sockets: func() []socket.Status { return nil }}, f.path); strings.Contains(got, "%!") || strings.Contains(got, "invalid") {
			t.Errorf("%s of the zero view:\n%s", f.path, got)
		}
	}
}

func TestProcessStatHasItsFieldsInPlace(t *testing.T) {
	fields := strings.Fields(read(t, view, "/proc/42/stat"))
	if len(fields) != 52 {
		t.Fatalf("%d fields", len(fields))
	}
	for n, want := range map[int]string{1: "42", 2: "(a-server-with-a)", 4: "1", 14: "0", 18: "20", 20: "3", 22: "100", 23: "1073741824", 24: "16384"} {
		if fields[n-1] != want {
			t.Errorf("field %d is %s, want %s", n, fields[n-1], want)
		}
	}
}

func TestEachIDChangesWithItsOwnSource(t *testing.T) {
	const machine, boot, random = "/etc/machine-id", "/proc/sys/kernel/random/boot_id", "/proc/sys/kernel/random/uuid"
	rebooted, reopened := view, view
	rebooted.Host.Boots++
	reopened.Random++
	for _, path := range []string{machine, boot, random} {
		if changed := read(t, rebooted, path) != read(t, view, path); changed != (path == boot) {
			t.Errorf("%s changed with a reboot: %v", path, changed)
		}
		if changed := read(t, reopened, path) != read(t, view, path); changed != (path == random) {
			t.Errorf("%s changed with the random key: %v", path, changed)
		}
	}
	if id := read(t, view, random); !regexp.MustCompile(`^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}\n$`).MatchString(id) {
		t.Errorf("%q is no version 4 UUID", id)
	}
}

func TestPaths(t *testing.T) {
	for path, want := range map[string]bool{"/proc": true, "/sys/none": true, "/etc/hosts": true, "/etc": false, "/etc/passwd": false, "/process": false} {
		if Covers(path) != want {
			t.Errorf("Covers(%s) is not %v", path, want)
		}
	}
	for path, want := range map[string]syscall.Errno{"/proc/42": syscall.EISDIR, "/proc/421/stat": syscall.ENOENT, "/proc/1/stat": syscall.ENOENT, "/etc": syscall.ENOENT} {
		if _, errno := view.Read(path); errno != want {
			t.Errorf("Read(%s): %v, want %v", path, errno, want)
		}
	}
	got, _ := view.List("/proc/sys/kernel")
	if want := []Entry{{"hostname", false}, {"osrelease", false}, {"random", true}}; !slices.Equal(got, want) {
		t.Errorf("List: %v, want %v", got, want)
	}
	if _, errno := view.List("/proc/stat"); errno != syscall.ENOTDIR {
		t.Errorf("List of a file: %v", errno)
	}
}
