package procfs

import (
	"cmp"
	"fmt"
	"path"
	"strconv"
	"strings"
)

// Every process reports the same use of memory, and no use of the disk.
const (
	virtualSize  = 1 << 30
	residentSize = 64 << 20
	pageSize     = 4096
)

const processIO = "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0\n"

func (v View) threads() int { return max(v.Process.Threads, 1) }

// comm is the name of the executable, which Linux truncates to 15 bytes.
func (v View) comm() string {
	if v.Process.Name != "" {
		return v.Process.Name
	}
	if len(v.Process.Args) == 0 {
		return "guest"
	}
	name := path.Base(v.Process.Args[0])
	return name[:min(len(name), 15)]
}

func (v View) cmdline() string {
	if len(v.Process.Args) == 0 {
		return ""
	}
	return strings.Join(v.Process.Args, "\x00") + "\x00"
}

// processStat has the 52 fields of proc(5). Those after the 25th, rsslim, are all zero.
func (v View) processStat() string {
	p := v.Process
	return fmt.Sprintf("%d (%s) %.1s %d %d %d %d %d 0 0 0 0 0 %d 0 0 0 20 0 %d 0 %d %d %d 18446744073709551615%s\n",
		cmp.Or(p.Task, p.PID), v.comm(), p.State, p.Parent, cmp.Or(p.Group, p.PID), cmp.Or(p.Session, p.PID), p.Terminal, cmp.Or(p.Foreground, -1),
		p.ProcessorTime/tick, v.threads(), p.Started/tick, virtualSize, residentSize/pageSize, strings.Repeat(" 0", 52-25))
}

func (View) statm() string {
	return fmt.Sprintf("%d %d 0 0 0 %[2]d 0\n", virtualSize/pageSize, residentSize/pageSize)
}

func (View) memoryRollup() string {
	return fmt.Sprintf("00400000-7ffffffff000 ---p 00000000 00:00 0 [rollup]\nRss: %[1]d kB\nPss: %[1]d kB\nPrivate_Dirty: %[1]d kB\nSwap: 0 kB\n", residentSize>>10)
}

func (v View) status() string {
	p := v.Process
	if v.Sockets == nil {
		p.Umask = 0o022
	}
	return fmt.Sprintf(`Name:	%[1]s
Umask:	%04[7]o
State:	%[8]s
Tgid:	%[2]d
Pid:	%[9]d
PPid:	%[3]d
TracerPid:	0
Uid:	%[10]d	%[10]d	%[10]d	%[10]d
Gid:	%[11]d	%[11]d	%[11]d	%[11]d
FDSize:	64
VmPeak:	%8[4]d kB
VmSize:	%8[4]d kB
VmHWM:	%8[5]d kB
VmRSS:	%8[5]d kB
VmSwap:	       0 kB
Threads:	%[6]d
Cpus_allowed:	1
Cpus_allowed_list:	0
voluntary_ctxt_switches:	0
nonvoluntary_ctxt_switches:	0
`, v.comm(), p.PID, p.Parent, virtualSize>>10, residentSize>>10, v.threads(), p.Umask, p.State, cmp.Or(p.Task, p.PID), p.UID, p.GID)
}

func (View) limits() string {
	const none = "unlimited"
	files := strconv.Itoa(MaxOpenFiles)
	var b strings.Builder
	for _, row := range [][4]string{
		{"Limit", "Soft Limit", "Hard Limit", "Units"},
		{"Max cpu time", none, none, "seconds"},
		{"Max file size", none, none, "bytes"},
		{"Max data size", none, none, "bytes"},
		{"Max stack size", strconv.Itoa(StackLimit), none, "bytes"},
		{"Max core file size", "0", none, "bytes"},
		{"Max resident set", none, none, "bytes"},
		{"Max processes", none, none, "processes"},
		{"Max open files", files, files, "files"},
		{"Max locked memory", none, none, "bytes"},
		{"Max address space", none, none, "bytes"},
	} {
		fmt.Fprintf(&b, "%-25s %-20s %-20s %-10s\n", row[0], row[1], row[2], row[3])
	}
	return b.String()
}
