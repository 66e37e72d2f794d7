package procfs

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// tick is the unit of times in /proc: USER_HZ is 100.
const tick = 10 * time.Millisecond

func (v View) cpuinfo() string { return cmp.Or(v.Host.CPUInfo, plainCPUInfo) }

// plainCPUInfo is the same on all architectures, so that no run of Go functions depends on the architecture through it.
const plainCPUInfo = `processor	: 0
vendor_id	: zoobreak
cpu family	: 6
model		: 1
model name	: Simulated CPU
stepping	: 1
cpu MHz		: 2000.000
cache size	: 4096 KB
physical id	: 0
siblings	: 1
core id		: 0
cpu cores	: 1
flags		:
bogomips	: 4000.00

`

const mounts = `/dev/vda / ext4 rw,relatime 0 0
proc /proc proc rw,relatime 0 0
sysfs /sys sysfs ro,relatime 0 0
`

const mountinfo = `1 0 254:0 / / rw,relatime - ext4 /dev/vda rw
2 1 0:2 / /proc rw,relatime - proc proc rw
3 1 0:3 / /sys ro,relatime - sysfs sysfs ro
`

func (v View) hostname() string { return v.Host.Name + "\n" }

func (v View) hosts() string {
	text := "127.0.0.1\tlocalhost\n"
	if v.Host.Addr.IsValid() {
		text += fmt.Sprintf("%s\t%s\n", v.Host.Addr, v.Host.Name)
	}
	return text
}

func (v View) resolvConf() string {
	if !v.Host.NameServer.IsValid() {
		return ""
	}
	return fmt.Sprintf("nameserver %s\n", v.Host.NameServer)
}

func (v View) machineID() string {
	return strings.ReplaceAll(uuid(v.Host.Key.Of("machine id")), "-", "")
}

func (v View) bootID() string { return uuid(v.Host.Key.Of("boot id").Int(uint64(v.Host.Boots))) }

// uuid returns a line with a version 4 UUID.
func uuid(k rng.Key) string {
	hi, lo := k.Int(0).Uint64(), k.Int(1).Uint64()
	return fmt.Sprintf("%08x-%04x-4%03x-%04x-%012x\n", hi>>32, hi>>16&0xffff, hi&0xfff, 0x8000|lo>>50, lo&(1<<48-1))
}

func (v View) loadavg() string {
	return fmt.Sprintf("0.00 0.00 0.00 1/%d %d\n", v.threads(), v.Process.PID)
}

func (v View) uptime() string {
	ticks := int64(v.Host.Uptime / tick)
	return fmt.Sprintf("%[1]d.%02[2]d %[1]d.%02[2]d\n", ticks/100, ticks%100)
}

// hostStat counts all time as idle, because computing takes no virtual time.
func (v View) hostStat() string {
	times := fmt.Sprintf("0 0 0 %d 0 0 0 0 0 0", v.Host.Uptime/tick)
	return fmt.Sprintf("cpu  %[1]s\ncpu0 %[1]s\nintr 0\nctxt 0\nbtime %d\nprocesses 1\nprocs_running 1\nprocs_blocked 0\n",
		times, max(v.Host.Boot.Unix(), 0))
}

func (View) meminfo() string {
	var b strings.Builder
	for _, row := range []struct {
		name  string
		bytes int64
	}{
		{"MemTotal", Memory}, {"MemFree", FreeMemory}, {"MemAvailable", FreeMemory},
		{"Buffers", 0}, {"Cached", 0}, {"SwapCached", 0}, {"Active", Memory - FreeMemory}, {"Inactive", 0},
		{"SwapTotal", 0}, {"SwapFree", 0}, {"Dirty", 0}, {"Shmem", 0}, {"Slab", 0}, {"SReclaimable", 0},
		{"CommitLimit", Memory}, {"Committed_AS", Memory - FreeMemory}, {"Hugepagesize", 2 << 20},
	} {
		fmt.Fprintf(&b, "%-16s%8d kB\n", row.name+":", row.bytes>>10)
	}
	return b.String()
}
