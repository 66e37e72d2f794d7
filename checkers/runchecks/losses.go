package runchecks

import (
	"math"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

const queueLost = "QUEUE-lost"

func isLoss(f *outcome.Finding) bool {
	return f.Checker == opname.Checker && slices.Contains([]string{"SET-lost", "LOG-lost", queueLost}, f.Rule)
}

// loss is a finding of a ready workload about acknowledged writes that are missing.
type loss struct {
	log      *history.Log
	writes   []*history.Op // the first and the last of them
	last     *history.Op   // the one that was acknowledged last
	consumed bool          // clients take values away, so they can lose them too
	alone    bool          // there is one server, so a partition deposes no leader
	from     uint64        // the position from which a crash can have lost the last write
}

// nameLoss adds the cause of a loss to its signature. Releases up to engine 8 overlooked a crash while the acknowledgment was on
// its way, and blamed partitions of a single server. What users have stored of those signatures must still match.
func (roles Roles) nameLoss(log *history.Log, f *outcome.Finding) {
	l, storage := lossOf(log, f), roles.storageError(log)
	former := l
	if l.last != nil {
		l.from, former.from = l.last.Call, l.last.Return
	}
	l.alone = roles[history.ServerAsClient(1)] != "" && !roles.has(history.ServerAsClient(2))
	cause := l.cause()
	if was := former.cause(); was != cause {
		f.Formerly = finer(f.Signature, was, storage)
	}
	f.Signature = finer(f.Signature, cause, storage)
}

func (roles Roles) has(process int) bool {
	_, ok := roles[process]
	return ok
}

func lossOf(log *history.Log, f *outcome.Finding) loss {
	l := loss{log: log, consumed: f.Rule == queueLost}
	for i := range log.Ops {
		op := &log.Ops[i]
		if !opname.IsWrite(op) || !slices.Contains(f.Evidence, op.Call) {
			continue
		}
		l.writes = append(l.writes, op)
		if l.last == nil || op.Return > l.last.Return {
			l.last = op
		}
	}
	return l
}

// crash is a way for a process to lose its state. A later one loses more.
type crash int

const (
	noCrash crash = iota
	clientStopped
	serverStopped
	powerLost
	diskDamaged
)

var crashParts = [...]string{
	clientStopped: "a client stopped", serverStopped: "a server stopped", powerLost: "a server lost power", diskDamaged: "a disk was damaged",
}

// cause returns the part of the signature for the event that most likely lost the writes, or "" if there is none.
//
// A crash loses the writes just before it, a faulty recovery those just after it, and a deposed leader those that it takes while
// it is cut off. These are tried in that order. Then comes the next crash, and last an earlier one, which may have left damage.
func (l loss) cause() string {
	if l.last == nil {
		return ""
	}
	if c := l.worstCrash(l.from, l.nextWrite(l.last.Return)); c >= serverStopped {
		return crashParts[c]
	}
	if c := l.crashJustBefore(); c != noCrash {
		return crashParts[c]
	}
	other := l.otherCrash()
	if slices.ContainsFunc(l.log.FaultSpans(), l.separates) && (!l.alone || other == noCrash) {
		return "a server was unreachable"
	}
	return crashParts[other]
}

// otherCrash returns the next crash after the last write, or else the worst before it.
func (l loss) otherCrash() crash {
	earlier := noCrash
	for i := range l.log.Facts {
		f := &l.log.Facts[i]
		if f.Seq > l.last.Call && l.crashOf(f) != noCrash {
			return l.worstCrash(f.Seq, l.nextWrite(f.Seq))
		}
		earlier = max(earlier, l.crashOf(f))
	}
	return earlier
}

// recoveryTime is how long after a restart a loss counts as one of the recovery.
const recoveryTime = time.Second

// crashJustBefore returns the worst crash from which a server was recovering during all lost writes.
func (l loss) crashJustBefore() (worst crash) {
	latest := map[int]crash{} // by server
	for i := range l.log.Facts {
		f := &l.log.Facts[i]
		outside := func(w *history.Op) bool { return w.Return < f.Seq || w.ReturnAt.Sub(f.At) > recoveryTime }
		if c := l.crashOf(f); c >= serverStopped {
			latest[f.Server] = c
		} else if f.Kind == history.Started && !slices.ContainsFunc(l.writes, outside) {
			worst = max(worst, latest[f.Server])
		}
	}
	return worst
}

// worstCrash looks between two positions.
func (l loss) worstCrash(from, until uint64) (worst crash) {
	for i := range l.log.Facts {
		if f := &l.log.Facts[i]; from <= f.Seq && f.Seq < until {
			worst = max(worst, l.crashOf(f))
		}
	}
	return worst
}

// nextWrite returns the position of the first acknowledgment of a write that was called after another position.
func (l loss) nextWrite(after uint64) uint64 {
	first := uint64(math.MaxUint64)
	for i := range l.log.Ops {
		if op := &l.log.Ops[i]; op.Call > after && op.Status == history.OK && opname.IsWrite(op) {
			first = min(first, op.Return)
		}
	}
	return first
}

func (l loss) crashOf(f *history.Fact) crash {
	switch {
	case f.Kind == history.Damaged:
		return diskDamaged
	case f.Kind == history.Stopped && f.Cause == history.PowerLost:
		return powerLost
	case f.Kind == history.Stopped:
		return serverStopped
	case l.consumed && (f.Kind == history.ClientStopped || f.Kind == history.ProcessFailed && f.Client > 0):
		return clientStopped
	}
	return noCrash
}

// separates reports whether a fault kept servers apart during a lost write, or directly after it.
func (l loss) separates(s history.FaultSpan) bool {
	switch f := s.On.Fault; fault.Kind(f.Kind) {
	case fault.Halves, fault.Bridge, fault.Ring, fault.Scatter:
	case fault.Isolate, fault.OneWay, fault.Pause, fault.SlowCPU, fault.Cut:
		if slices.Contains([]string{f.Who.Kind, f.From.Kind, f.To.Kind}, fault.Client(1).Kind) {
			return false
		}
	default:
		return false
	}
	return slices.ContainsFunc(l.writes, func(w *history.Op) bool { return w.CallAt <= s.End() && s.On.Seq < l.nextWrite(w.Return) })
}
