//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// Gaps are calls that fail as on another kernel or file system. Naming one adds a line to the history.

const doWithout = "configure the program to do without it"

func (t *thread) newRefusal(cause, remedy string, errno syscall.Errno) refusal {
	return refusal{limit: t.host.guest.limit(history.RefusedCall, cause, remedy), errno: errno, process: t.process.id}
}

// lack fails a call as an older kernel or another file system would.
func (t *thread) lack(errno syscall.Errno) result {
	name := t.row().name
	r := t.newRefusal("was refused the system call "+name, doWithout, errno)
	r.name, r.routine = name, true
	return t.gap(r)
}

func (t *thread) gap(r refusal) result {
	if g := t.host.guest; !g.config.Rules.UnnamedGaps {
		g.refused(r)
	}
	return fail(r.errno)
}

// unknownIoctl fails a request that the file does not know. Programs ask any file whether it is a terminal, or can be
// cloned, and expect that it is not.
func (t *thread) unknownIoctl(request int) result {
	const terminals, cloneFile = 0x54, 0x40049409
	r := t.newRefusal(fmt.Sprintf("was refused the ioctl %#x", uint32(request)), doWithout, syscall.ENOTTY)
	_, isSocket := t.fileOf(t.int(0)).(*socketFile)
	r.routine = request>>8&0xff == terminals && !(isSocket && request == syscall.TIOCOUTQ) || request == cloneFile
	return t.gap(r)
}

func (t *thread) hasEpoll() bool {
	return slices.ContainsFunc(t.openDescriptors(), func(fd int) bool {
		_, isEpoll := t.fileOf(fd).(*epoll)
		return isEpoll
	})
}

func (t *thread) fileOf(fd int) file {
	if d, open := t.process.descriptors[fd]; open {
		return d.file
	}
	return nil
}

// option returns the socket option of a call, and names it if it is set without effect, or read as zero.
func (t *thread) option(verb string) socket.Option {
	o := socket.Option{Level: t.int(1), Name: t.int(2)}
	if !o.IsSimulated() {
		t.gap(t.newRefusal(fmt.Sprintf("%s the socket option %d of level %d, which is not simulated", verb, o.Name, o.Level), doWithout, 0))
	}
	return o
}
