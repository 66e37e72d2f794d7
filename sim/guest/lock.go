package guest

import (
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Acquiring declares that the program is about to request the named lock. It is optional: without it, the request
// counts as made when the last operation of this process ended.
//
// The methods that describe a lock block while a fault isolates the process, unless its client has noticed that.
func (p *Process) Acquiring(lock string) { p.perform(record.Acquiring{Lock: lock}) }

// Acquired declares that the program believes that it holds the lock. Token is the fencing token that came with
// the lock, or 0.
func (p *Process) Acquired(token int64) { p.AcquiredAs("", token, 0) }

// AcquiredAs is Acquired for a named lock, in a known session or 0. A process can hold several locks.
func (p *Process) AcquiredAs(lock string, token, session int64) {
	p.perform(record.Acquired{Lock: lock, Token: token, Session: session})
}

// AcquiredShared is AcquiredAs for a reader of a read-write lock. It may overlap other shared holders, but no other holder.
func (p *Process) AcquiredShared(lock string, token, session int64) {
	p.perform(record.Acquired{Lock: lock, Token: token, Session: session, Shared: true})
}

// Permits declares that the named lock is a semaphore, which n processes may hold at once. It does not block.
func (p *Process) Permits(lock string, n int) {
	if n < 1 {
		panic(fmt.Sprintf("guest: %s calls Permits with %d permits for %q; there must be at least 1", p.spec.Name, n, lock))
	}
	p.record(record.Permits{Lock: lock, N: n})
}

// AcquireFailed declares that the request for the lock failed. The request may still have taken effect, unless
// the error has a method Definite that returns true.
func (p *Process) AcquireFailed(err error) { p.perform(record.AcquireFailed(failureOf(err))) }

// Phantom declares that the lock was granted, but that the node which proves it does not exist.
func (p *Process) Phantom(reason string) { p.perform(record.Phantom{Reason: reason}) }

// Releasing declares that the program is about to release the lock. It is optional.
func (p *Process) Releasing() { p.perform(record.Releasing{}) }

// ReleasingAs is Releasing for a named lock.
func (p *Process) ReleasingAs(lock string) { p.perform(record.Releasing{Lock: lock}) }

// Released declares that the program has released the lock. If it holds several, that is the one that it acquired last.
func (p *Process) Released() { p.perform(record.Released{}) }

// ReleasedAs is Released for a named lock.
func (p *Process) ReleasedAs(lock string) { p.perform(record.Released{Lock: lock}) }

// ReleaseFailed declares that the release failed. The error is interpreted as in AcquireFailed.
func (p *Process) ReleaseFailed(err error) { p.perform(record.ReleaseFailed(failureOf(err))) }

func failureOf(err error) record.Failure {
	if err == nil {
		return record.Failure{Reason: "no reason given"}
	}
	var d interface{ Definite() bool }
	return record.Failure{Reason: err.Error(), Definite: errors.As(err, &d) && d.Definite()}
}

// currentGoroutine returns the number in the heading of the caller's stack, "goroutine 7 [running]:", or 0.
func currentGoroutine() uint64 {
	var heading [32]byte
	n := runtime.Stack(heading[:], false)
	number, _, _ := strings.Cut(strings.TrimPrefix(string(heading[:n]), "goroutine "), " ")
	id, _ := strconv.ParseUint(number, 10, 64)
	return id
}
