package recipes

import (
	"context"
	"fmt"

	"github.com/zoobreak/zoobreak/client"
)

// Semaphore lets at most a number of holders in at a time.
//
//	DIR/turn                            a Lock: who may wait for a permit
//	DIR/permits                         a container
//	DIR/permits/NONCE-permit-0000000042 whoever has a permit, and the one who waits; ephemeral
//
// Guarantee: at each zxid at most max hold a permit, the owners of the first nodes of
// DIR/permits; permits are given in the order of turns.
//
// The turn spares the service a herd: one program at a time watches the permits. Nothing
// depends on it: a permit is given by rank among the nodes, which nobody can lose unnoticed,
// not to who counts fewer than max and then adds itself (B66).
//
// Errors and Lost are those of Lock. An Acquire that fails returns what it has (B67). Several tokens are
// valid at one time, so that a resource must not refuse one only because it has seen a greater one.
type Semaphore struct {
	c       client.Client
	turn    *Lock
	permits client.Path
	max     int
}

// NewSemaphore returns the semaphore that everybody shares who names the same directory. All
// must give the same max.
func NewSemaphore(c client.Client, dir client.Path, max int) *Semaphore {
	if max < 1 {
		panic(fmt.Sprintf("recipes: a semaphore for %d holders lets nobody in", max))
	}
	return &Semaphore{c, NewLock(c, join(dir, "turn")), join(dir, "permits"), max}
}

// Acquire waits for a permit.
func (s *Semaphore) Acquire(ctx context.Context) (*Grant, error) {
	turn, err := s.turn.Acquire(ctx)
	if err != nil {
		return nil, err
	}
	p, err := takePlace(ctx, s.c, s.permits, "permit", nil)
	if err == nil {
		if err = s.waitRank(ctx, p); err != nil {
			p.abandon()
		}
	}
	turn.release()
	if err != nil {
		return nil, err
	}
	return grant(p), nil
}

// waitRank returns when the place is among the first max. A node in front that goes, whoever's
// it is, makes room; so the whole directory is watched.
func (s *Semaphore) waitRank(ctx context.Context, p *place) error {
	for {
		_, rank, w, err := p.lookW(ctx)
		if err != nil {
			return err
		}
		if rank < s.max {
			forget(s.c.Runtime(), w)
			return nil
		}
		if err := awaitChange(ctx, p.c, p.session, w); err != nil {
			return err
		}
	}
}
