package control

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/server/faults"
	"github.com/zoobreak/zoobreak/wire"
)

// Control is servers of one ensemble, and what is to go wrong with them. It may be used from
// everywhere.
type Control struct {
	servers func() []*server.Server
	menu    *faults.Menu

	lock   sync.Mutex
	resume chan struct{}                      // closed: pauses end
	pauses map[*server.Server]<-chan struct{} // each is closed when a pause that resume can end is over
}

// New returns a control of servers, which have the menu in their configuration. The function
// returns those that run.
func New(menu *faults.Menu, servers func() []*server.Server) *Control {
	return &Control{servers: servers, menu: menu, resume: make(chan struct{})}
}

// ErrNotFound is in errors about something that is not there.
var ErrNotFound = errors.New("not found")

// notFound is an error whose sentence is all there is to say.
type notFound struct{ error }

func (notFound) Is(target error) bool { return target == ErrNotFound }

// ErrUnavailable is in errors about what the service cannot do at present.
var ErrUnavailable = errors.New("unavailable")

type unavailable struct{ error }

func (unavailable) Is(target error) bool { return target == ErrUnavailable }

// patience is how long is waited for a service that is to do something.
const patience = 30 * time.Second

// ExpireSession makes the service end a session now, as if its client had been silent for too
// long. When it returns no server knows the session, its ephemeral nodes are gone,
// those who watched them have been told, and its client is disconnected: it connects again,
// and learns that its session has expired (-112). A server that is paused hears of it later.
func (c *Control) ExpireSession(id wire.SessionID) error {
	all := c.awake()
	for _, s := range all {
		known, err := s.Expire(id)
		if err == nil && known {
			return c.forgotten(all, id)
		}
	}
	if _, err := c.leading(); err != nil {
		return err
	}
	return c.noSession(id)
}

func (c *Control) forgotten(all []*server.Server, id wire.SessionID) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	for _, s := range all {
		if err := s.Forgotten(ctx, id); err != nil && !errors.Is(err, server.ErrStopped) {
			return unavailable{fmt.Errorf("session %v was to expire, but %w", id, err)}
		}
	}
	return nil
}

// Disconnect ends the connection of a session, which goes on: the client connects again.
func (c *Control) Disconnect(id wire.SessionID) error {
	for _, s := range c.awake() {
		if n, err := s.Disconnect(id); err == nil && n > 0 {
			return nil
		}
	}
	if all, err := c.Sessions(); err == nil {
		for _, s := range all {
			if s.ID == id {
				return notFound{fmt.Errorf("session %v is connected to no server", id)}
			}
		}
	}
	return c.noSession(id)
}

func (c *Control) noSession(id wire.SessionID) error {
	all, err := c.Sessions()
	if err != nil {
		return err
	}
	var ids []string
	for _, s := range all {
		ids = append(ids, s.ID.String())
	}
	if len(ids) == 0 {
		return notFound{fmt.Errorf("there is no session %v; there are no sessions at all", id)}
	}
	return notFound{fmt.Errorf("there is no session %v; there are %s", id, strings.Join(ids, ", "))}
}

// Arm asks for a fault that waits for its occasion.
func (c *Control) Arm(s faults.Spec) (*faults.Fault, error) { return c.menu.Arm(s) }

// LoseReply is the n-th reply, from now on, to an operation on a path that is never sent; the
// connection is cut instead. The operation has taken effect.
func (c *Control) LoseReply(op, path string, nth int) (*faults.Fault, error) {
	return c.Arm(faults.Spec{Kind: faults.LoseReply, Op: op, Path: path, Nth: nth})
}

// DelayWatch is the next watch event about a path that comes late.
func (c *Control) DelayWatch(path string, d time.Duration) (*faults.Fault, error) {
	return c.Arm(faults.Spec{Kind: faults.DelayWatch, Path: path, Delay: clock.Span(d)})
}

// Faults returns all faults that were asked for.
func (c *Control) Faults() []*faults.Fault { return c.menu.Faults() }

// Unfired returns those that have never taken place.
func (c *Control) Unfired() []*faults.Fault { return c.menu.Unfired() }

// Pause stops all servers for a while, as a long collection of garbage would. It returns when
// all of them stand still.
func (c *Control) Pause(d time.Duration) error {
	for _, s := range c.servers() {
		if err := c.PauseOne(s, d); err != nil {
			return err
		}
	}
	return nil
}

// PauseOne stops one server for a while. One that has ended stands still already.
func (c *Control) PauseOne(s *server.Server, d time.Duration) error {
	if d <= 0 {
		return fmt.Errorf("a pause must be positive, not %v", d)
	}
	c.lock.Lock()
	resume := c.resume
	c.lock.Unlock()
	over, err := s.Pause(d, resume)
	if errors.Is(err, server.ErrStopped) {
		return nil
	}
	if err != nil {
		return err
	}
	c.lock.Lock()
	defer c.lock.Unlock()
	if c.pauses == nil {
		c.pauses = map[*server.Server]<-chan struct{}{}
	}
	c.pauses[s] = over
	return nil
}

// Resume ends all pauses. It returns when they are over, because a paused server refuses other calls.
func (c *Control) Resume() {
	c.lock.Lock()
	defer c.lock.Unlock()
	close(c.resume)
	for _, over := range c.pauses {
		<-over
	}
	clear(c.pauses)
	c.resume = make(chan struct{})
}

// awake returns the servers that answer: those that are paused do not. If all are, whoever
// asks has to wait a while.
func (c *Control) awake() []*server.Server {
	all := c.servers()
	awake := slices.DeleteFunc(slices.Clone(all), (*server.Server).Paused)
	if len(awake) == 0 {
		return all
	}
	return awake
}

// leading returns the server that knows most: who leads, and has what clients were told.
func (c *Control) leading() (*server.Server, error) {
	paused := false
	for _, s := range c.awake() {
		st, err := s.Status()
		if err == nil && st.Role == node.Leading && st.Serving {
			return s, nil
		}
		paused = paused || errors.Is(err, server.ErrPaused)
	}
	if paused {
		return nil, unavailable{errors.New("all servers are paused, and cannot be asked")}
	}
	return nil, unavailable{errors.New("no server leads at present")}
}

// Session is one session of the service.
type Session = server.Session

// Sessions returns all sessions, as the leader has them, and where their clients connect from.
func (c *Control) Sessions() ([]Session, error) {
	leader, err := c.leading()
	if err != nil {
		return nil, err
	}
	all, err := leader.Sessions()
	if err != nil {
		return nil, err
	}
	at := map[wire.SessionID]string{}
	for _, s := range c.awake() {
		there, err := s.Sessions()
		for i := range there {
			if err == nil && there[i].Client != "" {
				at[there[i].ID] = there[i].Client
			}
		}
	}
	for i := range all {
		all[i].Client = at[all[i].ID]
	}
	return all, nil
}

// Tree returns what there is in the service, as the leader has it.
func (c *Control) Tree() (Tree, error) {
	leader, err := c.leading()
	if err != nil {
		return Tree{}, err
	}
	return TreeOf(leader)
}
