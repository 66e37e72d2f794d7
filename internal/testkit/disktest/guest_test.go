//go:build zoobreak_exact && linux && (amd64 || arm64)

package disktest_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/disk/osdisk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/inbox"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/disktest"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// The disk of guests runs the suite under osdisk, which makes the same system calls on it as on a real one.
func TestGuest(t *testing.T) { disktest.RunWithin(t, inGuest, guestPowerLoss) }

const guestDir = guestfs.Root + "/data"

// machine is a guest with a disk.
type machine struct {
	t    *testing.T
	k    *kernel.Kernel
	disk *fs.Disk
	p    guest.Incarnation
}

func onMachine(t *testing.T, use func(m *machine)) {
	require.NoError(t, guest.Run(guest.Options{Key: rng.New(1)}, func(b *guest.Bubble) {
		m := &machine{t: t, k: kernel.New(), disk: fs.New(fs.Config{MinSync: time.Millisecond, MaxSync: 5 * time.Millisecond})}
		b.Use(m.k)
		host := simnet.New(m.k, simnet.Latency{Min: time.Millisecond, Max: time.Millisecond}).AddHost("10.1.0.1")
		m.p = b.NewProcess(guest.Spec{Index: 1, Name: "A", Host: host, Log: &history.Log{}, Disk: m.disk, Seed: rng.New(1)})
		use(m)
	}))
}

// run starts a program, and lets time pass until it ends or the condition holds.
func (m *machine) run(program func(), until func() bool) {
	ended := false
	m.p.Start(func(*guest.Process) {
		defer func() { ended = true }()
		program()
	})
	for end := m.k.Now().Add(time.Minute); !ended && !until(); {
		if !assert.NoError(m.t, m.k.Run(m.k.Now().Add(700*time.Microsecond))) || !assert.Less(m.t, m.k.Now(), end) {
			return
		}
	}
}

func never() bool { return false }

func inGuest(t *testing.T, story func(disktest.Start, disktest.Fill)) {
	onMachine(t, func(m *machine) {
		m.run(func() {
			var o guestOwner
			defer o.stop()
			story(o.start, func(*testing.T, disk.Disk) func() { return m.disk.Impose(fs.Full, 0, new(int)) })
		}, never)
	})
}

// guestOwner uses osdisk inside a guest.
type guestOwner struct {
	box  *inbox.Inbox
	disk *osdisk.Disk
}

func (o *guestOwner) open(t *testing.T, done func(disk.Done)) disk.Disk {
	o.stop()
	var err error
	o.box = inbox.New()
	o.disk, err = osdisk.Open(guestDir, o.box, done)
	require.NoError(t, err)
	return o.disk
}

func (o *guestOwner) stop() {
	if o.disk != nil {
		o.box.Close()
		o.disk.Stop()
	}
}

func (o *guestOwner) start(t *testing.T, done func(disk.Done)) disktest.World {
	return disktest.World{
		Disk:    o.open(t, done),
		Restart: func() disk.Disk { return o.open(t, done) },
		Pump: func(until func() bool) bool {
			for end := time.Now().Add(20 * time.Second); !until() && time.Now().Before(end); {
				o.box.Step(time.Millisecond)
			}
			return until()
		},
	}
}

// guestPowerLoss returns a copy on the real disk of what the next incarnation finds.
func guestPowerLoss(t *testing.T, records int) (acknowledged int, left disk.Disk) {
	found := map[string][]byte{}
	onMachine(t, func(m *machine) {
		before, p := 0, m.p
		m.run(func() {
			var o guestOwner
			defer o.stop()
			var j *disktest.Journal
			j = disktest.NewJournal(o.open(t, func(d disk.Done) { j.DiskDone(d) }), func(n int) { before = n })
			for p.Running() {
				o.box.Step(time.Millisecond)
			}
		}, func() bool { return before >= records })
		m.p.Kill()
		acknowledged = before
		m.disk.PowerOff(rng.New(uint64(records)))
		m.p = m.p.Next()
		m.run(func() {
			entries, _ := os.ReadDir(guestDir)
			for _, e := range entries {
				found[e.Name()], _ = os.ReadFile(filepath.Join(guestDir, e.Name()))
			}
		}, never)
	})
	dir := t.TempDir()
	for name, content := range found {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}
	return acknowledged, opened(t, dir, inbox.New(), func(disk.Done) {})
}
