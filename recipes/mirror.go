package recipes

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
)

// Node is a node of the service as a cache shows it.
type Node struct {
	Data    []byte
	Version int32
	At      client.Zxid // of its last change; versions start anew with a node that is made again (B43)
}

// mirror is a copy of a node and what is below it, which a task keeps. NodeCache, ChildrenCache
// and TreeCache differ in how deep it is.
//
//  1. It leaves a watch that stays: every change from here on is told.
//  2. It reads everything. What changes meanwhile is read twice, and nothing is missed.
//  3. It reads each node again of which the watch tells.
//
// A watch that stays is set again at the next server, which says nothing of what happened in
// between. So all begins anew with each connection.
type mirror struct {
	c     client.Client
	root  client.Path
	depth int // below the root; 0 is the root alone

	nodes   map[client.Path]Node
	current bool
	changed client.Trigger
	whole   client.Trigger // fires when everything was read once, or never will be
	err     error          // why not
	stop    context.CancelFunc
}

// openMirror returns a copy that is whole.
func openMirror(ctx context.Context, c client.Client, root client.Path, depth int) (*mirror, error) {
	rt := c.Runtime()
	life, stop := context.WithCancel(context.Background())
	m := &mirror{
		c: c, root: root, depth: depth, nodes: map[client.Path]Node{}, stop: stop,
		changed: rt.NewSignal("change of " + string(root)), whole: rt.NewSignal("copy of " + string(root)),
	}
	rt.Spawn("cache of "+string(root), func() { m.keep(life) })
	err := m.whole.Wait(ctx)
	if err == nil && !client.Retryable(m.err) { // the connection may have broken since the copy was whole
		err = m.err
	}
	if err != nil {
		stop()
		return nil, err
	}
	return m, nil
}

// Current reports whether what is shown is kept up to date. If not, it is what was there when
// the connection broke; for good, if the client has ended with its session.
func (m *mirror) Current() bool { return m.current }

// Changed fires when something else is shown than now, or Current is another. For the change
// after that, ask again.
func (m *mirror) Changed() client.Signal { return m.changed }

// Close ends the cache. What it shows stays as it is.
func (m *mirror) Close() { m.stop() }

// keep follows the service over one connection after the other.
func (m *mirror) keep(ctx context.Context) {
	defer m.whole.Fire()
	for ctx.Err() == nil {
		m.err = m.follow(ctx)
		m.is(false)
		if dead(m.c) {
			m.err = client.ErrSessionExpired
			return
		}
		if m.err != nil && !client.Retryable(m.err) && !errors.Is(m.err, client.ErrSessionExpired) {
			return
		}
		if m.c.Runtime().Sleep(ctx, pause) != nil {
			return
		}
	}
}

// follow copies what there is, and what changes, until the connection breaks.
func (m *mirror) follow(ctx context.Context) error {
	broken, err := connection(ctx, m.c)
	if err != nil {
		return err
	}
	ctx, done := until(ctx, m.c.Runtime(), broken)
	defer done()
	mode := client.WatchRecursive
	if m.depth == 0 {
		mode = client.WatchNode
	}
	w, err := m.c.AddWatch(ctx, m.root, mode)
	if err == nil {
		defer forget(m.c.Runtime(), w)
		if err = m.readAll(ctx); err == nil {
			m.err = nil // of the try before
			m.is(true)
			m.whole.Fire()
			err = m.listen(ctx, w)
		}
	}
	if broken.Fired() {
		return nil
	}
	return err
}

// listen reads what a watch tells of, until it is over.
func (m *mirror) listen(ctx context.Context, w client.Watch) error {
	for {
		ev, err := w.Wait(ctx)
		switch {
		case errors.Is(err, client.ErrWatchOver):
			return nil
		case err != nil:
			return err
		case ev.Type != client.NodeCreated && ev.Type != client.NodeDeleted && ev.Type != client.NodeDataChanged, !m.covers(ev.Path):
			continue
		}
		if _, err := m.read(ctx, ev.Path); err != nil {
			return err
		}
	}
}

// covers reports whether a path below the root is not too deep.
func (m *mirror) covers(path client.Path) bool {
	return levels(path)-levels(m.root) <= m.depth
}

// levels counts the names in a path.
func levels(path client.Path) int { return strings.Count(strings.TrimSuffix(string(path), "/"), "/") }

// readAll reads everything. Sync comes first, so that what was answered to anybody before is
// there.
func (m *mirror) readAll(ctx context.Context) error {
	if err := m.c.Sync(ctx, m.root); err != nil {
		return err
	}
	found := map[client.Path]bool{}
	if err := m.walk(ctx, m.root, m.depth, found); err != nil {
		return err
	}
	for _, path := range slices.Sorted(maps.Keys(m.nodes)) {
		if !found[path] {
			m.show(path, nil)
		}
	}
	return nil
}

func (m *mirror) walk(ctx context.Context, path client.Path, depth int, found map[client.Path]bool) error {
	there, err := m.read(ctx, path)
	if err != nil || !there {
		return err
	}
	found[path] = true
	if depth == 0 {
		return nil
	}
	names, _, err := m.c.Children(ctx, path)
	if err != nil {
		return hidden(err)
	}
	for _, name := range slices.Sorted(slices.Values(names)) {
		if err := m.walk(ctx, join(path, name), depth-1, found); err != nil {
			return err
		}
	}
	return nil
}

// read shows a node as it is now.
func (m *mirror) read(ctx context.Context, path client.Path) (there bool, err error) {
	data, stat, err := m.c.Get(ctx, path)
	if err != nil {
		if err = hidden(err); err == nil {
			m.show(path, nil)
		}
		return false, err
	}
	m.show(path, &Node{data, stat.Version, stat.Mzxid})
	return true, nil
}

// hidden returns err unless it says that there is nothing for us to see.
func hidden(err error) error { return ignore(ignore(err, client.ErrNoNode), client.ErrNoAuth) }

// show is what the cache has of a node from now on; nil is nothing.
func (m *mirror) show(path client.Path, now *Node) {
	was, there := m.nodes[path]
	switch {
	case now == nil && !there, now != nil && there && was.At == now.At:
		return
	case now == nil:
		delete(m.nodes, path)
	default:
		m.nodes[path] = *now
	}
	m.tell()
}

func (m *mirror) is(current bool) {
	if m.current != current {
		m.current = current
		m.tell()
	}
}

func (m *mirror) tell() {
	was := m.changed
	m.changed = m.c.Runtime().NewSignal("change of " + string(m.root))
	was.Fire()
}

// connection waits until there is one, and returns what fires when it breaks.
func connection(ctx context.Context, c client.Client) (broken client.Signal, err error) {
	for {
		session := c.Session()
		changed := session.Changed()
		switch session.State() {
		case client.Connected, client.ReadOnly:
			return changed, nil
		case client.Expired, client.Closed:
			return nil, client.ErrSessionExpired
		}
		if err := changed.Wait(ctx); err != nil {
			return nil, err
		}
	}
}
