package disktest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/disk/memdisk"
	"github.com/zoobreak/zoobreak/internal/lib/inbox"
	"github.com/zoobreak/zoobreak/internal/testkit/disktest"
)

func TestMemory(t *testing.T) { disktest.Run(t, memoryWorld) }

func memoryWorld(t *testing.T, done func(disk.Done)) disktest.World {
	box, files := inbox.New(), memdisk.New()
	d, err := memdisk.Open(files, box, done)
	require.NoError(t, err)
	t.Cleanup(func() {
		box.Close()
		d.Stop()
	})
	return disktest.World{
		Disk: d, Crash: ended,
		Restart: func() disk.Disk {
			_, err := memdisk.Open(files, box, done)
			require.ErrorContains(t, err, "another server has these files")
			box.Close()
			d.Stop()
			box = inbox.New()
			d, err = memdisk.Open(files, box, done)
			require.NoError(t, err)
			return d
		},
		Pump: func(until func() bool) bool {
			for end := time.Now().Add(20 * time.Second); !until() && time.Now().Before(end); {
				box.Step(time.Millisecond)
			}
			return until()
		},
	}
}

// ended stops an owner in the middle of its work, at whatever its disk is at.
func ended(t *testing.T, records int) (acknowledged int, left disk.Disk) {
	box, files := inbox.New(), memdisk.New()
	var j *disktest.Journal
	d, err := memdisk.Open(files, box, func(d disk.Done) { j.DiskDone(d) })
	require.NoError(t, err)
	j = disktest.NewJournal(d, func(n int) {
		if acknowledged = n; n == records {
			box.Close()
		}
	})
	box.Run()
	d.Kill()
	again, err := memdisk.Open(files, inbox.New(), func(disk.Done) {})
	require.NoError(t, err)
	t.Cleanup(again.Stop)
	return acknowledged, again
}
