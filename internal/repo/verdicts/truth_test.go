//go:build linux && (amd64 || arm64)

package verdicts

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// truth is the events that the puppets of a hunt have reported, in order.
type truth []string

func (tr truth) has(event string) bool { return slices.Contains(tr, event) }

func (tr truth) marks() []string {
	return slices.DeleteFunc(slices.Clone(tr), func(event string) bool { return !strings.Contains(event, ".") })
}

// witness has a directory with an empty file for each event. A simulated process cannot write a real file, but it can open one.
type witness struct {
	dir     string
	inotify int
}

// eventSuffix is needed because a hunt of a command opens the files without an extension, even if no puppet has.
const eventSuffix = ".event"

func newWitness(t *testing.T) witness {
	events := []string{GaveUp}
	for kind := range traces {
		events = append(events, kind.Began(), kind.Done())
	}
	for _, moment := range Moments {
		for n := range mostClients * Stamps {
			events = append(events, Mark(moment, 1+n/Stamps, n%Stamps))
		}
	}
	dir := t.TempDir()
	for _, event := range events {
		require.NoError(t, os.WriteFile(filepath.Join(dir, event+eventSuffix), nil, 0o644))
	}
	fd, err := syscall.InotifyInit1(syscall.IN_NONBLOCK | syscall.IN_CLOEXEC)
	require.NoError(t, err)
	t.Cleanup(func() { syscall.Close(fd) })
	_, err = syscall.InotifyAddWatch(fd, dir, syscall.IN_OPEN)
	require.NoError(t, err)
	return witness{dir, fd}
}

// during returns the events that are reported while a function runs. A default hunt has more than the kernel's queue holds.
func (w witness) during(t *testing.T, hunt func()) (events truth) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		hunt()
	}()
	for tick := time.Tick(100 * time.Millisecond); ; {
		select {
		case <-tick:
			events = append(events, w.take(t)...)
		case <-ended:
			return append(events, w.take(t)...)
		}
	}
}

// take returns the events since its last call.
func (w witness) take(t *testing.T) (events truth) {
	const header = syscall.SizeofInotifyEvent
	buffer := make([]byte, 1<<16)
	for {
		n, err := syscall.Read(w.inotify, buffer)
		if errors.Is(err, syscall.EAGAIN) {
			return events
		}
		require.NoError(t, err)
		for rest := buffer[:n]; len(rest) > 0; {
			mask, end := binary.NativeEndian.Uint32(rest[4:]), header+binary.NativeEndian.Uint32(rest[12:])
			require.Zero(t, mask&syscall.IN_Q_OVERFLOW, "the kernel has dropped events")
			if event, isEvent := strings.CutSuffix(strings.TrimRight(string(rest[header:end]), "\x00"), eventSuffix); isEvent {
				events = append(events, event)
			}
			rest = rest[end:]
		}
	}
}
