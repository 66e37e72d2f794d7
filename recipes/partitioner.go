package recipes

import (
	"cmp"
	"context"
	"errors"
	"hash/fnv"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// Partitioner divides a set of parts among its members: shards among servers, topics among
// consumers.
//
//	DIR/members/NONCE-member-0000000042   who takes part; a Group
//	DIR/parts/PART/NONCE-lock-0000000007  who has a part; a Lock
//
// Guarantee: a part is worked on by at most one member, as far as a Lock can promise it; and some
// time after the members have last changed, each part is, and no member has more than its share, rounded up.
//
// Who should have a part is what each member works out by itself from who is there, when that
// has been the same for a while: groups flap, and whoever moves parts at each change does
// nothing else (B71). They may differ over it for a moment. That is why there are locks: whoever
// gives up a part releases it when its work has stopped, and whoever takes it over waits for
// that.
//
// Errors: connection losses it survives. When the membership may be lost, with the session or
// alone, Run ends with ErrGrantLost as soon as all work has ended; run it again, if need be with
// a new client. If the service refuses the lock of a part, Run ends with that error.
type Partitioner struct {
	c      client.Client
	dir    client.Path
	parts  []string
	settle time.Duration
}

// Work is what a member does with a part, until ctx ends: the part goes to another member, or
// may have been lost. It sends the token of the grant with every effect, as the holder of a
// Lock does.
type Work func(ctx context.Context, part string, g *Grant)

// NewPartitioner returns the division that everybody shares who names the same directory, parts
// and time for which the members must have been the same before anything moves.
func NewPartitioner(c client.Client, dir client.Path, parts []string, settle time.Duration) *Partitioner {
	return &Partitioner{c, dir, slices.Sorted(slices.Values(parts)), settle}
}

// Run takes part, under a name that no other member has, until ctx ends. It returns when all
// work has stopped.
func (p *Partitioner) Run(ctx context.Context, name string, work Work) error {
	group := NewGroup(p.c, join(p.dir, "members"))
	member, err := group.Join(ctx, name)
	if err != nil {
		return err
	}
	taking, leave := until(ctx, p.c.Runtime(), member.Lost())
	s := &share{p: p, work: work, leave: leave, stop: map[string]context.CancelFunc{}}
	var v View
	for err == nil {
		if v, err = p.settled(taking, group, v); err == nil {
			s.become(taking, divide(p.parts, v.Members)[name])
		}
	}
	leave()
	for _, t := range s.tasks {
		t.Wait(context.Background())
	}
	member.Release(context.WithoutCancel(ctx))
	if ctx.Err() == nil && member.Lost().Fired() {
		return ErrGrantLost
	}
	return cmp.Or(s.refused, err)
}

// settled returns the members when they are others than before, and stay the same for a while.
// It asks again in the end: who is cut off is told nothing.
func (p *Partitioner) settled(ctx context.Context, group *Group, before View) (View, error) {
	v, err := group.Next(ctx, before)
	for err == nil {
		if err = p.c.Runtime().Sleep(ctx, p.settle); err != nil {
			break
		}
		was := v.At
		if v, err = group.Members(ctx); err == nil && v.At == was {
			return v, nil
		}
	}
	return View{}, err
}

// share is the parts of one member.
type share struct {
	p       *Partitioner
	work    Work
	stop    map[string]context.CancelFunc // of each part that it has, or waits for
	tasks   []client.Task
	leave   context.CancelFunc // ends Run
	refused error              // why, if the service does not let us have a part
}

// become gives up the parts that are not ours any more, and takes those that are.
func (s *share) become(ctx context.Context, parts []string) {
	for _, part := range s.p.parts {
		stop, has := s.stop[part]
		switch wanted := slices.Contains(parts, part); {
		case has && !wanted:
			stop()
			delete(s.stop, part)
		case !has && wanted:
			ctx, stop := context.WithCancel(ctx)
			s.stop[part] = stop
			s.tasks = append(s.tasks, s.p.c.Runtime().Spawn("part "+part, func() { s.have(ctx, part) }))
		}
	}
	s.tasks = slices.DeleteFunc(s.tasks, client.Task.Done)
}

// have works on a part whenever it is ours, until ctx ends.
func (s *share) have(ctx context.Context, part string) {
	lock := NewLock(s.p.c, join(join(s.p.dir, "parts"), part))
	for ctx.Err() == nil {
		g, err := lock.Acquire(ctx)
		switch {
		case errors.Is(err, ErrPlaceLost):
			continue // somebody has removed our node, and the part is ours all the same
		case err != nil && ctx.Err() == nil && !errors.Is(err, client.ErrSessionExpired):
			s.refused = err
			s.leave()
			return
		case err != nil:
			return // ctx has ended, or the session, and that ends with it
		}
		working, done := until(ctx, s.p.c.Runtime(), g.Lost())
		s.work(working, part, g)
		done()
		g.Release(context.WithoutCancel(ctx))
	}
}

// divide returns who should have which parts. Nobody has more than its fair share, and of the
// parts of those who stay few move: each goes to who wants it most and has room, and how much
// somebody wants a part does not hang on who else is there.
func divide(parts, members []string) map[string][]string {
	shares := map[string][]string{}
	if len(members) == 0 {
		return shares
	}
	most := (len(parts) + len(members) - 1) / len(members)
	for _, part := range parts {
		var best string
		var liking uint64
		for _, m := range members {
			if l := likes(m, part); len(shares[m]) < most && (best == "" || l > liking) {
				best, liking = m, l
			}
		}
		shares[best] = append(shares[best], part)
	}
	return shares
}

func likes(member, part string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(member + "\x00" + part))
	return h.Sum64() * 0x9e3779b97f4a7c15 >> 7 // the last bytes alone would decide
}
