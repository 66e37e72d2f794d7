package procfs

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// The hardware and kernel of every host. System calls such as uname, sysinfo and getrlimit must
// report the same values as the files.
const (
	CPUs          = 1
	Memory        = 4 << 30 // bytes
	FreeMemory    = 3 << 30 // bytes
	MaxOpenFiles  = 65536
	StackLimit    = 8 << 20 // bytes
	KernelRelease = "6.1.0"
	KernelVersion = "#1 SMP"
)

// Host describes a simulated host at one instant.
type Host struct {
	Name       string
	Addr       netip.Addr
	NameServer netip.Addr    // zero: resolv.conf names none
	Boot       time.Time     // the wall clock at the last boot
	Uptime     time.Duration // since the last boot
	Key        rng.Key       // the same for every boot; the source of the machine id
	Boots      int           // how often the host has booted before; with Key, the source of the boot id
	CPUInfo    string        // empty: that of a processor without features
}

// Process describes the process, or the thread, whose files are at /proc/self.
type Process struct {
	PID, Parent int
	Args        []string      // the command line
	Started     time.Duration // the host's uptime when the process started
	Threads     int           // zero means 1

	// These are optional.
	Task           int    // the id of the thread, for the files of one
	Name           string // by default that of the first argument
	State          State
	Group, Session int
	UID, GID       int
	Umask          int
	Terminal       int // the device number of its controlling terminal
	Foreground     int // that terminal's foreground process group
	ProcessorTime  time.Duration
}

// State is what a process or thread is doing.
type State int

// The states.
const (
	Running State = iota
	Sleeping
	Stopped
	Zombie
)

func (s State) String() string {
	return [...]string{"R (running)", "S (sleeping)", "T (stopped)", "Z (zombie)"}[s]
}

// View is everything that the content of a file depends on.
type View struct {
	Host    Host
	Process Process
	// Random is the source of /proc/sys/kernel/random/uuid. Pass a new key for each open.
	Random rng.Key
	// Sockets lists the host's sockets. If it is nil, only the basic files exist, with which stored plans were found.
	Sockets func() []socket.Status
}

// Covers reports whether a clean absolute path belongs to this package. Such a path must not
// reach the real machine, even if it does not exist here.
func Covers(path string) bool {
	for _, root := range []string{"/proc", "/sys"} {
		if rest, ok := strings.CutPrefix(path, root); ok && (rest == "" || rest[0] == '/') {
			return true
		}
	}
	_, ok := View{}.find(path)
	return ok
}

// Read returns the content of the file at a clean absolute path. It fails with EISDIR for a
// directory, and otherwise with ENOENT.
func (v View) Read(path string) ([]byte, syscall.Errno) {
	if f, ok := v.find(v.resolve(path)); ok {
		return []byte(f.content(v)), 0
	}
	if _, errno := v.List(path); errno == 0 {
		return nil, syscall.EISDIR
	}
	return nil, syscall.ENOENT
}

// Entry is one name in a directory.
type Entry struct {
	Name string
	Dir  bool
}

// List returns the entries of a directory in /proc or /sys, sorted by name. It fails with
// ENOTDIR for a file, and otherwise with ENOENT.
func (v View) List(path string) ([]Entry, syscall.Errno) {
	if !Covers(path) {
		return nil, syscall.ENOENT
	}
	path = v.resolve(path)
	var entries []Entry
	if path == "/proc" {
		entries = append(entries, Entry{strconv.Itoa(v.Process.PID), true})
	}
	for _, f := range v.files() {
		if f.path == path {
			return nil, syscall.ENOTDIR
		}
		if rest, ok := strings.CutPrefix(f.path, path+"/"); ok {
			name, _, dir := strings.Cut(rest, "/")
			entries = append(entries, Entry{name, dir})
		}
	}
	if entries == nil {
		return nil, syscall.ENOENT
	}
	slices.SortFunc(entries, func(a, b Entry) int { return strings.Compare(a.Name, b.Name) })
	return slices.Compact(entries), 0
}

// resolve rewrites a path that has several names to the one in the table.
func (v View) resolve(path string) string {
	for _, alias := range []string{"/proc/" + strconv.Itoa(v.Process.PID), "/proc/thread-self"} {
		if rest, ok := strings.CutPrefix(path, alias); ok && (rest == "" || rest[0] == '/') {
			path = "/proc/self" + rest
		}
	}
	if rest, ok := strings.CutPrefix(path, "/proc/self/net"); ok && v.Sockets != nil {
		return "/proc/net" + rest
	}
	return path
}

type file struct {
	path    string
	content func(View) string
}

func (v View) files() []file {
	if v.Sockets == nil {
		return basicFiles
	}
	return allFiles
}

func (v View) find(path string) (file, bool) {
	for _, f := range v.files() {
		if f.path == path {
			return f, true
		}
	}
	return file{}, false
}

func fixed(content string) func(View) string { return func(View) string { return content } }

func number(n int) func(View) string { return fixed(strconv.Itoa(n) + "\n") }

var basicFiles = []file{
	{"/etc/hostname", View.hostname},
	{"/etc/hosts", View.hosts},
	{"/etc/machine-id", View.machineID},
	{"/etc/nsswitch.conf", fixed("passwd: files\ngroup: files\nhosts: files dns\n")},
	{"/etc/resolv.conf", View.resolvConf},

	{"/proc/cpuinfo", View.cpuinfo},
	{"/proc/loadavg", View.loadavg},
	{"/proc/meminfo", View.meminfo},
	{"/proc/mounts", fixed(mounts)},
	{"/proc/net/if_inet6", View.ipv6Addresses},
	{"/proc/stat", View.hostStat},
	{"/proc/uptime", View.uptime},
	{"/proc/version", fixed("Linux version " + KernelRelease + " (zoobreak) (gcc) " + KernelVersion + "\n")},

	{"/proc/self/cgroup", fixed("0::/\n")},
	{"/proc/self/cmdline", View.cmdline},
	{"/proc/self/comm", func(v View) string { return v.comm() + "\n" }},
	{"/proc/self/io", fixed(processIO)},
	{"/proc/self/limits", View.limits},
	{"/proc/self/mountinfo", fixed(mountinfo)},
	{"/proc/self/mounts", fixed(mounts)},
	{"/proc/self/stat", View.processStat},
	{"/proc/self/statm", View.statm},
	{"/proc/self/status", View.status},

	{"/proc/sys/kernel/hostname", View.hostname},
	{"/proc/sys/kernel/osrelease", fixed(KernelRelease + "\n")},
	{"/proc/sys/kernel/random/boot_id", View.bootID},
	{"/proc/sys/kernel/random/uuid", func(v View) string { return uuid(v.Random) }},
	{"/proc/sys/net/core/somaxconn", fixed("4096\n")},
	{"/proc/sys/vm/max_map_count", fixed("1048576\n")},
	{"/proc/sys/vm/overcommit_memory", fixed("1\n")}, // Redis warns about any other value

	{"/sys/devices/system/cpu/online", fixed("0\n")},
	{"/sys/devices/system/cpu/possible", fixed("0\n")},
	{"/sys/devices/system/cpu/present", fixed("0\n")},
	{"/sys/kernel/mm/transparent_hugepage/defrag", fixed("always defer defer+madvise madvise [never]\n")},
	{"/sys/kernel/mm/transparent_hugepage/enabled", fixed("always madvise [never]\n")},
	{"/sys/kernel/mm/transparent_hugepage/hpage_pmd_size", fixed("2097152\n")},
}

var allFiles = slices.Concat(basicFiles, interfaceFiles(), []file{
	{"/proc/cmdline", fixed("root=/dev/vda\n")},
	{"/proc/diskstats", fixed(" 254       0 vda" + strings.Repeat(" 0", 17) + "\n")},
	{"/proc/filesystems", fixed("nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tdevpts\n\text4\n")},
	{"/proc/swaps", fixed("Filename\tType\tSize\tUsed\tPriority\n")},
	{"/proc/tty/drivers", fixed("/dev/tty /dev/tty 5 0 system:/dev/tty\npty_slave /dev/pts 136 0-1048575 pty:slave\n")},
	{"/proc/vmstat", fixed("pgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0\n")},

	{"/proc/net/dev", View.devices},
	{"/proc/net/route", View.routes},
	{"/proc/net/tcp", ipSockets(socket.Inet, socket.Stream)},
	{"/proc/net/tcp6", ipSockets(socket.Inet6, socket.Stream)},
	{"/proc/net/udp", ipSockets(socket.Inet, socket.Datagram)},
	{"/proc/net/udp6", ipSockets(socket.Inet6, socket.Datagram)},
	{"/proc/net/unix", View.unixSockets},

	{"/proc/self/oom_score", number(0)},
	{"/proc/self/oom_score_adj", number(0)},
	{"/proc/self/smaps_rollup", View.memoryRollup},
	{"/proc/self/wchan", fixed("0")},

	{"/proc/sys/fs/file-max", number(1 << 20)},
	{"/proc/sys/fs/file-nr", fixed("0\t0\t1048576\n")},
	{"/proc/sys/fs/nr_open", number(MaxOpenFiles)},
	{"/proc/sys/fs/pipe-max-size", number(1 << 20)},
	{"/proc/sys/kernel/ostype", fixed("Linux\n")},
	{"/proc/sys/kernel/pid_max", number(1 << 22)},
	{"/proc/sys/net/core/rmem_max", number(socket.MaxBuffer)},
	{"/proc/sys/net/core/wmem_max", number(socket.MaxBuffer)},
	{"/proc/sys/net/ipv4/ip_local_port_range", fixed("32768\t60999\n")},
	{"/proc/sys/vm/min_free_kbytes", number(65536)},
	{"/proc/sys/vm/swappiness", number(1)},
})
