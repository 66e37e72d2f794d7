package record

import (
	"cmp"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// defaultLock is the name of a lock that its program does not name.
const defaultLock = "lock"

// The steps of a lock. In an acquisition, an empty Lock means the one named last.
type (
	// Acquiring says that the lock is about to be requested. It is optional.
	Acquiring struct{ Lock string }
	// Acquired says that the program believes that it holds the lock. Token and Session are 0 if unknown.
	Acquired struct {
		Lock           string
		Token, Session int64
		Shared         bool // other shared holders may overlap it
	}
	// AcquireFailed says that the request for the lock failed.
	AcquireFailed Failure
	// Phantom says that the lock was granted, but that the node which proves it does not exist.
	Phantom struct{ Reason string }
	// Releasing says that the release is about to be requested. It is optional.
	Releasing Target
	// Released says that the lock was released.
	Released Target
	// ReleaseFailed says that the release failed.
	ReleaseFailed Failure
)

// Target names the lock of a release. Without a name it is the one acquired last, among those that are still held.
type Target struct {
	Lock string
	// IfKnown ignores a name that the process has never used: a line may have any word there, such as its token.
	IfKnown bool
}

// Failure is why a request failed. Unless it is definite, the request may have taken effect.
type Failure struct {
	Reason   string
	Definite bool
}

func (f Failure) status() history.Status {
	if f.Definite {
		return history.Fail
	}
	return history.Unknown
}

func (a Acquiring) start(r *Recorder) {
	l := &r.lock
	l.endRelease()
	name := cmp.Or(a.Lock, l.name)
	counts := r.IsClient() || r.cfg.Client < 0 && r.cfg.Log.ServerWaits
	if counts && (!l.waiting || name != l.name) {
		Fact{Kind: history.AcquireBegan, Path: wire.Path(name)}.apply(r)
	}
	l.held.several = l.held.several || l.requested != nil && name != l.name
	l.name, l.waiting = name, true
	here := l.here()
	l.requested, l.held.named(name).idleSince = &here, here.seq
}

func (a Acquired) start(r *Recorder) {
	l := &r.lock
	l.endRelease()
	l.name, l.token, l.session = cmp.Or(a.Lock, l.name), a.Token, wire.SessionID(a.Session)
	c := l.held.named(l.name)
	c.token, c.session, c.thread = l.token, l.session, r.tasks.running.Thread
	l.held.push(c)
	op := history.Op{Kind: history.Acquire, Status: history.OK, Token: l.token, Session: l.session}
	if a.Shared {
		op.Text = held.Shared
	}
	if l.held.several && r.cfg.Log.HoldRules {
		op.Detail = &history.Detail{Requested: c.idleSince}
	}
	l.acquire(op)
	c.idleSince = l.idleSince.seq
}

func (f AcquireFailed) start(r *Recorder) {
	r.lock.acquire(history.Op{Kind: history.Acquire, Status: Failure(f).status(), Error: f.Reason})
}

func (p Phantom) start(r *Recorder) {
	r.lock.acquire(history.Op{Kind: history.Phantom, Status: history.OK, Error: p.Reason})
}

func (t Releasing) start(r *Recorder) {
	l := &r.lock
	l.held.drop(l.held.leaving)
	l.releasing(l.target(Target(t)))
}

func (t Released) start(r *Recorder)      { r.lock.released(Target(t), history.OK, "") }
func (f ReleaseFailed) start(r *Recorder) { r.lock.released(Target{}, Failure(f).status(), f.Reason) }

// lock turns the steps of a lock into operations of the history.
type lock struct {
	r         *Recorder
	name      string
	token     int64 // of the latest acquisition
	session   wire.SessionID
	idleSince position        // where the client's last operation ended
	requested *position       // set from Acquiring until its outcome
	waiting   bool            // the history has an AcquireBegan fact that no operation has ended
	release   *history.Handle // set from Releasing until its outcome
	releaseOf string          // the lock of release
	held      heldLocks
}

// position is a place in the history.
type position struct {
	seq uint64
	at  clock.Instant
}

func (l *lock) here() position { return position{l.r.cfg.Log.Next(), l.r.cfg.Kernel.Now()} }

// idle notes that the client is between two operations.
func (l *lock) idle() { l.idleSince = l.here() }

// endRelease ends a release whose outcome the program did not report, before another operation begins.
func (l *lock) endRelease() {
	if l.release != nil {
		l.finishRelease(history.Unknown, "the program never said how it ended")
	}
}

// acquire records an operation that began at Acquiring or, if that is later, when the client's last operation ended.
func (l *lock) acquire(op history.Op) {
	l.endRelease()
	from := l.idleSince
	if l.requested != nil && l.requested.seq > from.seq {
		from = *l.requested
	}
	l.requested, l.waiting = nil, false
	op.Client, op.Name, op.Call, op.CallAt = l.r.cfg.Client, l.name, from.seq, from.at
	if op.Status != history.Pending {
		here := l.here()
		op.Return, op.ReturnAt = here.seq, here.at
	}
	l.r.cfg.Log.Add(op)
	l.r.fold(&op)
	l.idle()
}

func (l *lock) releasing(c *claim) {
	l.endRelease()
	cfg := &l.r.cfg
	op := history.Op{Client: cfg.Client, Kind: history.Release, Name: c.name, Token: c.token, Session: c.session, Detail: l.howReleased(c)}
	h := cfg.Log.Call(cfg.Kernel.Now(), op)
	l.release, l.releaseOf, l.waiting = &h, c.name, false
	l.held.leaving, c.idleSince = c, cfg.Log.Ops[h].Call
	if l.requested == nil { // otherwise the next Acquired is about the lock that was requested
		l.name = c.name
	}
}

// howReleased returns what can show that nothing kept a late holder from letting go sooner, or nil.
func (l *lock) howReleased(c *claim) *history.Detail {
	t := l.r.tasks.running
	otherThread := c.thread != 0 && t.Thread != 0 && t.Thread != c.thread
	undelayed := l.r.tasks.holds > 0 && !t.delayed
	if !otherThread && !undelayed {
		return nil
	}
	return &history.Detail{OtherThread: otherThread, Undelayed: undelayed}
}

// released may come without releasing; the operation then takes no time.
func (l *lock) released(t Target, s history.Status, reason string) {
	c := l.target(t)
	if l.release == nil || l.releaseOf != c.name {
		l.releasing(c)
	}
	l.held.drop(c)
	l.finishRelease(s, reason)
}

func (l *lock) finishRelease(s history.Status, reason string) {
	l.r.cfg.Log.Return(*l.release, l.r.cfg.Kernel.Now(), s, func(op *history.Op) {
		op.Error = reason
		l.r.fold(op)
	})
	l.release = nil
	l.idle()
}

// flush records an acquisition that has begun and not ended, as pending.
func (l *lock) flush() {
	if l.requested != nil {
		l.acquire(history.Op{Kind: history.Acquire})
	}
}
