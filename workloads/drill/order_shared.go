package drill

import (
	"context"
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/workloads"
)

// Sharing is how a lock is acquired that many may hold to read, or one to write.
type Sharing struct {
	Read, Write func(ctx context.Context) (*Held, error)
	// TryRead and TryWrite do not wait. If they are nil, their verbs use Read and Write.
	TryRead, TryWrite func(ctx context.Context) (*Held, error)
	// Downgrade turns what Write has granted last into what Read would grant; nil: it cannot.
	Downgrade func(ctx context.Context) (*Held, error)
}

// ReadsAndWrites is a program that reads and writes a counter outside of the service, which is
// shown the token of the lock. Who reads does so twice, and who has written and downgraded its
// lock reads as well: nothing may have changed between.
func ReadsAndWrites(locks func(c client.Client, dir client.Path) Sharing) *workloads.Program {
	return &workloads.Program{Verbs: []string{"rw.read", "rw.write", "rw.downgrade", "rw.tryread", "rw.trywrite"}, Run: func(p *workloads.Process) {
		s := &sharing{user: use(p), locks: locks}
		s.each(s.turn)
	}}
}

// DrawReadsAndWrites draws what clients do under one lock. It is often held for long, so that
// others come meanwhile and wait behind each other.
func DrawReadsAndWrites(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := DrawTurns(key, client, count, over)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i].Do = []string{"rw.read", "rw.read", "rw.write", "rw.downgrade"}[k.Of("kind").Below(4)]
		ops[i].For = lengthy(k, ops[i].For)
	}
	return ops
}

// lengthy makes every third span long.
func lengthy(key rng.Key, usual clock.Span) clock.Span {
	if key.Of("lengthy").Chance(1, 3) {
		return millis(key.Of("length"), 500, 2500)
	}
	return usual
}

type sharing struct {
	*user
	locks func(c client.Client, dir client.Path) Sharing
	lock  Sharing
}

func (s *sharing) turn(op workloads.Op) {
	if s.renewed() || s.lock.Read == nil {
		s.lock = s.locks(s.c, op.Path)
	}
	read, write := s.lock.Read, s.lock.Write
	if (op.Do == "rw.tryread" || op.Do == "rw.trywrite") && s.lock.TryRead != nil {
		read, write = s.lock.TryRead, s.lock.TryWrite
	}
	if op.Do == "rw.read" || op.Do == "rw.tryread" {
		s.keep(op, asShared(read), func(h *Held) { s.look(op, h) })
		return
	}
	s.keep(op, write, func(h *Held) {
		if s.write(op, h) && op.Do == "rw.downgrade" && s.lock.Downgrade != nil {
			s.downgrade(op, h)
		}
	})
}

// asShared says of what is granted that others may have it too.
func asShared(acquire func(context.Context) (*Held, error)) func(context.Context) (*Held, error) {
	return func(ctx context.Context) (*Held, error) {
		h, err := acquire(ctx)
		if err == nil {
			h.Shared = true
		}
		return h, err
	}
}

// look reads twice. It may be refused although nothing is wrong: other readers came later, and
// have greater tokens.
func (s *sharing) look(op workloads.Op, h *Held) {
	s.Counters.ReadFenced(string(op.Path), h.Token)
	if s.hold(h, time.Duration(op.For)) {
		s.Counters.ReadFenced(string(op.Path), h.Token)
	}
}

// write adds one, and reports whether the lock is still believed in.
func (s *sharing) write(op workloads.Op, h *Held) bool {
	n, err := s.Counters.ReadFenced(string(op.Path), h.Token)
	return err == nil && s.hold(h, time.Duration(op.For)/2) && s.Counters.WriteFenced(string(op.Path), h.Token, n+1) == nil
}

// downgrade goes on as a reader. In the evidence it is another acquire, without a release before.
func (s *sharing) downgrade(op workloads.Op, h *Held) {
	on := history.Op{Kind: history.Acquire, Name: string(op.Path)}
	err := s.did(on, op.Finish, func(ctx context.Context, done *history.Op) error {
		r, err := asShared(s.lock.Downgrade)(ctx)
		if err == nil {
			*h = *r
			s.tell(done, h)
		}
		return err
	})
	if errors.As(err, new(shortened)) && errors.Is(err, client.ErrUnknownOutcome) {
		// The recipe promises to give the grant up by itself. Releasing it would hide a failure to do so.
		h.Release = func(context.Context) error { return nil }
	}
	if err != nil {
		return
	}
	ctx, released := context.WithCancel(context.Background())
	defer released()
	s.tellLost(ctx, op.Path, h)
	s.look(op, h)
}
