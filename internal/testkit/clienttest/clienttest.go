package clienttest

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
)

// World is a service, and one program with clients of it.
type World struct {
	// Do runs a program in a task, and returns when it has ended; false if it has not within
	// bounded time.
	Do func(program func()) bool

	// Open opens a client, with a session and a connection of its own.
	Open func(o Options) (client.Client, Edge)

	// Timeout is one of sessions that the service grants.
	Timeout time.Duration

	// Reaps says that the service deletes containers and nodes with a time to live, soon.
	Reaps bool
}

// Options are those of one client.
type Options struct {
	Policy client.Policy
}

// Edge is the connection of one client, and what can go wrong with it.
type Edge interface {
	// Break ends the connection. The client may connect again at once.
	Break()
	// Hold lets nothing pass, until Release ends what was held back and the client may
	// connect again.
	Hold()
	Release()
	// LoseReply lets the next reply be lost: the connection ends in its place.
	LoseReply()
}

// Stage is a world while a story is told.
type Stage struct {
	World
	*testing.T
	ctx    context.Context
	lacks  []string
	root   client.Path
	opened []client.Client
}

// story is told on a stage that has no client yet.
type story struct {
	needs []string // methods without which it makes no sense
	tell  func(s *Stage)
}

// all are the stories, by file.
var all = []map[string]story{nodeStories, watchStories, againStories, sessionStories, policyStories}

// Run tells every story, each in a world of its own; but for those that make no sense without
// what the client lacks: names of methods of client.Client, in lower case; "policy" if it has
// one of its own, "order" if an event may come behind an answer that shows its change, and
// "virtual time" if instants are not to be compared. That it says so of each method is a story
// as well.
func Run(t *testing.T, lacks []string, start func(t *testing.T) World) {
	for _, some := range all {
		for _, name := range slices.Sorted(maps.Keys(some)) {
			x := some[name]
			if !slices.ContainsFunc(x.needs, func(n string) bool { return slices.Contains(lacks, n) }) {
				t.Run(name, func(t *testing.T) { play(t, lacks, start(t), x) })
			}
		}
	}
}

// play tells one story. The test's context ends before its cleanups, and is no context of a
// virtual world; so the tasks have one without an end.
func play(t *testing.T, lacks []string, w World, x story) {
	s := &Stage{World: w, T: t, lacks: lacks, ctx: context.Background()}
	done := w.Do(func() {
		s.begin()
		x.tell(s)
		s.finish()
	})
	require.True(t, done, "the story comes to its end")
}

// begin makes a place of its own for the story, in a service that others may use as well.
func (s *Stage) begin() {
	c := s.open()
	s.root = client.Path("/zoobreak-" + c.Nonce())
	s.create(c, "", "", client.Persistent)
}

// finish leaves nothing behind.
func (s *Stage) finish() {
	c := s.open()
	s.clear(c, s.root)
	for _, c := range s.opened {
		if c.Session().State() == client.Connected {
			require.NoError(s, c.Close(s.ctx))
		}
	}
}

func (s *Stage) clear(c client.Client, p client.Path) {
	names, _, err := c.Children(s.ctx, p)
	if errors.Is(err, client.ErrNoNode) {
		return
	}
	require.NoError(s, err)
	for _, n := range names {
		s.clear(c, p+"/"+client.Path(n))
	}
	if err := c.Delete(s.ctx, p, client.AnyVersion); err != nil {
		require.ErrorIs(s, err, client.ErrNoNode)
	}
}

// at is a path of the story.
func (s *Stage) at(p string) client.Path { return s.root + client.Path(p) }

// open opens a client with the default policy.
func (s *Stage) open() client.Client {
	c, _ := s.edge(client.Default)
	return c
}

// edge opens a client that things can go wrong with. It is connected.
func (s *Stage) edge(p client.Policy) (client.Client, Edge) {
	c, e := s.Open(Options{Policy: p})
	s.opened = append(s.opened, c)
	s.until(c, client.Connected)
	return c, e
}

// until waits for a state of the session.
func (s *Stage) until(c client.Client, want client.State) {
	for {
		changed := c.Session().Changed()
		if c.Session().State() == want {
			return
		}
		s.wait(changed)
	}
}

// patience is how long anything may take that must happen: in the real world it is not waited
// for otherwise.
const patience = 40 * time.Second

func (s *Stage) wait(x client.Signal) {
	ok, err := x.WaitUntil(s.ctx, s.opened[0].Runtime().Now().Add(patience))
	require.NoError(s, err)
	require.True(s, ok, "what is waited for happens")
}

// within is a context with some time.
func (s *Stage) within(d time.Duration) (context.Context, context.CancelFunc) {
	return s.opened[0].Runtime().WithTimeout(s.ctx, d)
}

func (s *Stage) create(c client.Client, p, data string, mode client.Mode, with ...client.CreateOption) (client.Path, client.Stat) {
	made, stat, err := c.Create(s.ctx, s.at(p), []byte(data), mode, with...)
	require.NoError(s, err)
	return made, stat
}

func (s *Stage) set(c client.Client, p, data string) client.Stat {
	stat, err := c.Set(s.ctx, s.at(p), []byte(data), client.AnyVersion)
	require.NoError(s, err)
	return stat
}

func (s *Stage) delete(c client.Client, p string) {
	require.NoError(s, c.Delete(s.ctx, s.at(p), client.AnyVersion))
}

// next is what a watch tells, which must be of a path of the story.
func (s *Stage) next(w client.Watch, want client.EventType, p string) {
	s.Helper()
	ctx, cancel := s.within(patience)
	defer cancel()
	ev, err := w.Wait(ctx)
	require.NoError(s, err)
	require.Equal(s, want.String()+" "+string(s.at(p)), ev.Type.String()+" "+string(ev.Path))
}

// told is what a watch of one change tells, and that it is over then.
func (s *Stage) told(w client.Watch, want client.EventType, p string) {
	s.Helper()
	s.next(w, want, p)
	s.over(w)
}

func (s *Stage) over(w client.Watch) {
	s.Helper()
	ctx, cancel := s.within(patience)
	defer cancel()
	_, err := w.Wait(ctx)
	require.ErrorIs(s, err, client.ErrWatchOver)
}

// silent requires that a watch has told nothing yet. Whatever it should not have told is there
// when an answer behind it is.
func (s *Stage) silent(c client.Client, w client.Watch) {
	s.Helper()
	require.NoError(s, c.Sync(s.ctx, s.root))
	_, _, err := c.Get(s.ctx, s.root)
	require.NoError(s, err)
	ctx, cancel := s.within(0)
	defer cancel()
	_, err = w.Wait(ctx)
	require.ErrorIs(s, err, context.DeadlineExceeded)
}
