package drill

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
)

// scope is the client that recipes get in a run that is recorded in detail. It makes their requests fail as the plan says, and
// knows their tasks. A program closes it when it has given back everything that it made with it; then those tasks must end.
type scope struct {
	client.Client
	in    *injector
	tasks *taskSet
}

// scoped returns a client for recipes whose tasks belong together, and the function that closes it.
func (u *user) scoped(c client.Client) (_ client.Client, done func()) {
	if u.in == nil {
		return c, func() {}
	}
	s := &scope{direct(c), u.in, &taskSet{Runtime: direct(c).Runtime(), u: u}}
	return s, s.tasks.close
}

// direct returns the client without injections, for the program's own requests.
func direct(c client.Client) client.Client {
	if s, ok := c.(*scope); ok {
		return s.Client
	}
	return c
}

func (s *scope) Runtime() client.Runtime { return s.tasks }

// taskSet is the runtime of a scope.
type taskSet struct {
	client.Runtime
	u      *user
	live   []string
	closed bool
	ended  func(history.Status, func(*history.Op)) // of the event history.TasksLeft; nil if none is pending
}

func (t *taskSet) Spawn(name string, program func()) client.Task {
	t.live = append(t.live, name)
	t.record()
	return t.Runtime.Spawn(name, func() {
		program()
		i := slices.Index(t.live, name)
		t.live = slices.Delete(t.live, i, i+1)
		t.record()
	})
}

func (t *taskSet) close() {
	t.closed = true
	t.record()
}

// record writes down for how long a closed scope has tasks.
func (t *taskSet) record() {
	switch left := t.closed && len(t.live) > 0; {
	case left && t.ended == nil:
		t.ended = t.u.Began(history.Op{Kind: history.Event, Source: history.FromClient, Name: history.TasksLeft, Text: strings.Join(t.live, ", ")})
	case !left && t.ended != nil:
		t.ended(history.OK, nil)
		t.ended = nil
	}
}
