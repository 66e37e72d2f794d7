package drill

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads"
)

// Group is who is there, to one client.
type Group struct {
	// Join makes the client a member, under a name.
	Join func(ctx context.Context, who string) (*Held, error)
	// Next returns who is there as soon as it is not what was seen last. With the zero Seen it
	// returns at once.
	Next func(ctx context.Context, last Seen) (Seen, error)
	// Members, if set, returns who is there now.
	Members func(ctx context.Context) (Seen, error)
	// Change, if set, changes the data of the client's latest membership, and waits until others can see that.
	Change func(ctx context.Context, data string) error
}

// Seen is a group at one moment.
type Seen struct {
	Who []string
	At  client.Zxid // 0: the group does not say when
}

// Groups makes a group of a client. All that it needs is there when Join or Next needs it.
type Groups func(c client.Client, dir client.Path) Group

// Club is a program that joins a group and leaves it, and watches it from its first operation on.
// Who is told that it may be no member any more joins again.
func Club(groups Groups) *workloads.Program {
	return &workloads.Program{Verbs: []string{"group.join", "group.leave", "group.members", "group.change"}, Run: func(p *workloads.Process) {
		m := &member{user: use(p), groups: groups, name: fmt.Sprintf("%c", 'A'+p.ID-1), wants: wish{rt: p}, changing: wish{rt: p}}
		m.each(func(op workloads.Op) {
			if m.dir == "" {
				m.dir = op.Path
				m.beside(string(m.dir))
				m.alongside("watch the group", m.watch)
				m.alongside("be in the group", m.belong)
			}
			m.do(op)
		})
	}}
}

// DrawClub draws when a client joins and leaves. Most come back soon, and are members in the end.
func DrawClub(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	return drawComing(key, client, count, over, "group")
}

// drawComing draws count times at which a client joins or leaves.
func drawComing(key rng.Key, who, count int, over time.Duration, what string) []workloads.Op {
	ops := make([]workloads.Op, count)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i] = workloads.Op{Client: who, Do: what + ".join", Path: client.Path("/" + what), At: spread(k, i, count, over)}
		if k.Of("leave").Chance(1, 3) {
			ops[i].Do = what + ".leave"
		}
	}
	return ops
}

type member struct {
	*user
	groups   Groups
	dir      client.Path
	name     string
	wants    wish
	changing wish
	limit    clock.Span // of the next attempt to join; 0 is none
	of       client.Client
	group    Group
	joined   Group // what held was acquired from
	held     *Held // the membership, unless it is being given up
}

func (m *member) do(op workloads.Op) {
	on := history.Op{Kind: history.Recipe, Path: m.dir}
	switch g := m.group; {
	case op.Do == "group.members" && g.Members != nil:
		on.Name = "members"
		m.did(on, op.Within, func(ctx context.Context, done *history.Op) error {
			seen, err := g.Members(ctx)
			done.Zxid = seen.At
			sawList(done, seen.Who)
			return err
		})
	case op.Do == "group.change" && m.joined.Change != nil && m.held != nil && m.wants.is:
		on.Name = "change"
		m.changing.set(true)
		defer m.changing.set(false)
		m.did(on, op.Within, func(ctx context.Context, _ *history.Op) error {
			return m.joined.Change(ctx, fmt.Sprint(m.name, " ", op.At))
		})
	default:
		if m.Detailed {
			m.limit = op.Within
		}
		m.wants.set(op.Do != "group.leave")
	}
}

// at returns the group of a client, which is one for all that the program does with it.
func (m *member) at(c client.Client) Group {
	if m.of != direct(c) {
		m.of, m.group = direct(c), m.groups(c, m.dir)
	}
	return m.group
}

// belong is a member whenever the program wants to be one.
func (m *member) belong(ctx context.Context, c client.Client) {
	g := m.at(c)
	for m.wants.await(ctx, true) == nil {
		own, done := m.scoped(c)
		if m.Detailed { // each membership has its own tasks
			g = m.groups(own, m.dir)
		}
		if h := m.join(ctx, c, g); h != nil {
			m.joined = g
			m.stay(ctx, h)
		} else {
			m.Sleep(ctx, 100*time.Millisecond)
		}
		m.afterChange(done)
	}
}

// afterChange closes the scope of a membership, once the program has stopped using it for a change.
func (m *member) afterChange(done func()) {
	if !m.changing.is {
		done()
		return
	}
	m.Spawn("end of a change", func() {
		m.changing.await(context.Background(), false)
		done()
	})
}

func (m *member) join(ctx context.Context, c client.Client, g Group) (h *Held) {
	limit := m.limit
	if m.limit = 0; limit > 0 {
		var cancel context.CancelFunc
		ctx, cancel = m.WithTimeout(ctx, time.Duration(limit))
		defer cancel()
	}
	m.did(history.Op{Kind: history.Acquire, Name: string(m.dir)}, limit, func(_ context.Context, done *history.Op) error {
		return m.calling(ctx, "join", m.dir, func(ctx context.Context) (err error) {
			if h, err = g.Join(ctx, m.name); err == nil {
				done.Token, done.Session = int64(h.Token), c.Session().ID()
			}
			return err
		})
	})
	return h
}

// stay is a member until the program wants to leave, or is told that it is none any more.
func (m *member) stay(ctx context.Context, h *Held) {
	ctx, over := context.WithCancel(ctx)
	defer over()
	if h.Lost != nil {
		m.Spawn("told of the group", func() {
			if h.Lost.Wait(ctx) == nil && ctx.Err() == nil {
				m.Began(history.Op{Kind: history.Lost, Name: string(m.dir)})(history.OK, nil)
				over()
			}
		})
	}
	m.held = h
	m.wants.await(ctx, false)
	m.held = nil
	m.release(history.Op{Kind: history.Release, Name: string(m.dir)}, h.Release)
}

// watch writes down each view of the group.
func (m *member) watch(ctx context.Context, c client.Client) {
	g, line := m.at(c), m.Line()
	for last := (Seen{}); ctx.Err() == nil && !m.Stopped(); {
		var seen Seen
		if m.calling(ctx, "next view", m.dir, func(ctx context.Context) (err error) {
			seen, err = g.Next(ctx, last)
			return err
		}) != nil {
			m.Sleep(ctx, 100*time.Millisecond)
			continue
		}
		last = seen
		m.Began(history.Op{Kind: history.Recipe, Name: "see", Path: m.dir, Process: line})(history.OK, func(op *history.Op) {
			op.Zxid = seen.At
			sawList(op, slices.Clone(seen.Who))
		})
	}
}

// Shown is what shows something without asking the service, and says when it shows something else.
type Shown interface{ Changed() client.Signal }

// Follow makes Next of a group that is shown: who is in it, whenever that is not what was seen
// last.
func Follow[T Shown](open func(ctx context.Context) (T, error), who func(T) []string) func(context.Context, Seen) (Seen, error) {
	var shown *T
	return func(ctx context.Context, last Seen) (Seen, error) {
		first := shown == nil
		if first {
			opened, err := open(ctx)
			if err != nil {
				return Seen{}, err
			}
			shown = &opened
		}
		for {
			changed := (*shown).Changed()
			if now := who(*shown); first || !slices.Equal(now, last.Who) {
				return Seen{Who: now}, nil
			}
			if err := changed.Wait(ctx); err != nil {
				return Seen{}, err
			}
		}
	}
}

// Listed makes Next of a group whose members are nodes that begin with their names. Where the
// service has removed the directory, because it was empty, nobody is there.
func Listed(c client.Client, dir client.Path) func(context.Context, Seen) (Seen, error) {
	return func(ctx context.Context, last Seen) (Seen, error) {
		for {
			asked, receipt := client.WithReceipt(ctx)
			nodes, stat, w, err := c.ChildrenW(asked, dir)
			news := receipt.Zxid > last.At && (last.At == 0 || len(last.Who) > 0)
			if errors.Is(err, client.ErrNoNode) && news {
				return Seen{At: receipt.Zxid}, nil
			}
			if err != nil {
				return Seen{}, err
			}
			now := Seen{At: stat.Pzxid}
			for _, n := range nodes {
				who, _, _ := strings.Cut(n, "-")
				now.Who = append(now.Who, who)
			}
			sorting.Values(now.Who)
			now.Who = slices.Compact(now.Who)
			if now.At > last.At {
				w.Remove(ctx)
				return now, nil
			}
			if _, err := w.Wait(ctx); err != nil && !errors.Is(err, client.ErrWatchOver) {
				return Seen{}, err
			}
		}
	}
}
