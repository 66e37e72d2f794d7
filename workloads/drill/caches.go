package drill

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads"
)

// Cache is what a client shows of a tree without asking the service.
type Cache struct {
	// Nodes returns the data of all nodes that it shows.
	Nodes func() map[client.Path]string
	// Changed fires when it shows something else.
	Changed func() client.Signal
	// Set, if there is one, is how the program writes.
	Set func(ctx context.Context, data string) error
	// Current, if set, reports whether the cache is being kept up to date. Close, if set, ends it.
	Current func() bool
	Close   func()
}

// Caches opens a cache of a tree, or of some nodes in it, and returns it when it shows them.
type Caches func(ctx context.Context, c client.Client, root client.Path) (*Cache, error)

// Reader is a program that writes some nodes, deletes them and makes them again, and has a cache
// of those that it covers, by their paths below the root. Each value is written once. When nothing is left to do it compares,
// again and again: it reads what there is, then, some time later, what the cache shows, and reads
// again.
func Reader(open Caches, covers func(client.Path) bool) *workloads.Program {
	return &workloads.Program{Verbs: []string{"tree.set", "tree.delete", "tree.replace", "tree.compare", "tree.open"}, Run: func(p *workloads.Process) {
		r := &reader{user: use(p), open: open, covers: covers}
		r.beside("cache")
		r.each(func(op workloads.Op) {
			if r.root == "" {
				r.root = op.Path
				r.alongside("a cache", r.follow)
			}
			r.do(op)
		})
		if r.root != "" {
			r.Spawn("compare", func() {
				for !r.Stopped() {
					r.compare()
				}
			})
		}
	}}
}

// DrawTree draws what a client does to a few nodes.
func DrawTree(key rng.Key, who, count int, over time.Duration) []workloads.Op {
	verbs := []string{"tree.set", "tree.set", "tree.delete", "tree.replace"}
	return drawWrites(key, who, count, over, verbs, []string{"", "/a", "/a", "/b", "/a/x"})
}

// DrawValue is DrawTree of a single node, which is only changed.
func DrawValue(key rng.Key, who, count int, over time.Duration) []workloads.Op {
	return drawWrites(key, who, count, over, []string{"tree.set"}, []string{"/value"})
}

func drawWrites(key rng.Key, who, count int, over time.Duration, verbs, nodes []string) []workloads.Op {
	ops := make([]workloads.Op, count)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i] = workloads.Op{
			Client: who, At: spread(k, i, count, over),
			Do: verbs[k.Of("do").Below(uint64(len(verbs)))], Path: "/tree",
			Value: fmt.Sprintf("%s=%c%d", nodes[k.Of("path").Below(uint64(len(nodes)))], 'A'+who-1, i+1),
		}
	}
	return ops
}

type reader struct {
	*user
	open   Caches
	root   client.Path
	covers func(client.Path) bool
	cache  *Cache // nil: none is open
}

// follow has a cache, and writes down what it shows.
func (r *reader) follow(ctx context.Context, c client.Client) {
	defer func() { r.cache = nil }()
	for r.cache == nil {
		if ctx.Err() != nil || r.Stopped() {
			return
		}
		r.did(history.Op{Kind: history.Acquire, Name: "cache"}, 0, func(_ context.Context, done *history.Op) error {
			defer func() { done.Session = c.Session().ID() }()
			return r.calling(ctx, "open", r.root, func(ctx context.Context) (err error) {
				r.cache, err = r.open(ctx, c, r.root)
				return err
			})
		})
		r.Sleep(ctx, 10*time.Millisecond)
	}
	line, before := r.Line(), map[client.Path]string{}
	for ctx.Err() == nil && !r.Stopped() {
		changed, now := r.cache.Changed(), r.cache.Nodes()
		r.tell(line, before, now)
		before = now
		changed.Wait(ctx)
	}
	r.Began(history.Op{Kind: history.Lost, Name: "cache"})(history.OK, nil)
}

// tell writes down what is shown of each node that is another than before; Value is 0 if it is
// not there.
func (r *reader) tell(line int, before, now map[client.Path]string) {
	both := map[client.Path]string{}
	maps.Copy(both, before)
	maps.Copy(both, now)
	for _, path := range sorting.Keys(both) {
		data, there := now[path]
		if was, shown := before[path]; shown == there && was == data {
			continue
		}
		r.Began(history.Op{Kind: history.Recipe, Name: "show", Path: path, Process: line})(history.OK, func(op *history.Op) {
			if op.Text = data; there {
				op.Value = 1
			}
		})
	}
}

func (r *reader) do(op workloads.Op) {
	r.renewed()
	_, verb, _ := strings.Cut(op.Do, ".")
	if verb == "compare" || verb == "open" {
		r.sample(op)
		return
	}
	node, data, _ := strings.Cut(op.Value, "=")
	path := r.root + client.Path(node)
	r.did(history.Op{Kind: history.Recipe, Name: verb, Path: path, Text: data}, 0, func(ctx context.Context, done *history.Op) error {
		ctx, receipt := client.WithReceipt(ctx)
		if r.cache != nil && r.cache.Set != nil {
			return r.cache.Set(ctx, data) // in several calls
		}
		err := r.write(ctx, verb, path, data)
		done.Zxid, done.Version = receipt.Zxid, int64(receipt.Tries)
		return err
	})
}

// write does one thing to a node. Who replaces it deletes it and makes it again, at one instant.
func (r *reader) write(ctx context.Context, verb string, path client.Path, data string) error {
	switch {
	case verb == "delete":
		return direct(r.c).Delete(ctx, path, client.AnyVersion)
	case verb == "replace":
		_, err := direct(r.c).Multi(ctx, client.Delete(path, client.AnyVersion), client.Create(path, []byte(data), client.Persistent))
		return err
	}
	_, err := direct(r.c).Set(ctx, path, []byte(data), client.AnyVersion)
	if errors.Is(err, client.ErrNoNode) && !errors.Is(err, client.ErrUnknownOutcome) {
		_, _, err = direct(r.c).Create(ctx, path, []byte(data), client.Persistent)
	}
	return err
}

// compare reads what there is before and after it looks at the cache.
func (r *reader) compare() {
	r.renewed()
	r.look()
	r.Sleep(context.Background(), 1500*time.Millisecond)
	if r.cache == nil {
		return
	}
	r.Began(history.Op{Kind: history.Recipe, Name: "show all", Path: r.root})(history.OK, func(op *history.Op) { op.Text = listing(r.cache.Nodes()) })
	r.look()
}

// sample compares the tree with a cache between two writes: with the long-lived one, or with one that it has just opened.
func (r *reader) sample(op workloads.Op) {
	r.look()
	cache, session := r.cache, r.c.Session()
	changed := session.Changed()
	if op.Do == "tree.open" {
		if r.did(history.Op{Kind: history.Recipe, Name: "open", Path: r.root}, op.Within, func(ctx context.Context, _ *history.Op) (err error) {
			cache, err = r.open(ctx, r.c, r.root)
			return err
		}) != nil {
			return
		}
		if cache.Close != nil {
			defer cache.Close()
		}
	} else if r.Sleep(context.Background(), catchUp) != nil || cache == nil || cache != r.cache {
		return
	}
	shown := history.Op{Kind: history.Recipe, Name: "sample", Path: r.root, Text: listing(cache.Nodes()), Value: 1}
	if cache.Current != nil && !cache.Current() {
		shown.Value = 0
	} else if cache.Current != nil && op.Do == "tree.compare" && !changed.Fired() {
		r.Expect("a cache without a connection is not current", session.State() != client.Disconnected, "true")
	}
	r.Began(shown)(history.OK, nil)
	r.look()
}

// catchUp is how long a cache gets to read what has changed.
const catchUp = 300 * time.Millisecond

// look writes down what there is of all that the cache covers.
func (r *reader) look() {
	r.did(history.Op{Kind: history.Recipe, Name: "look", Path: r.root}, 0, func(ctx context.Context, done *history.Op) error {
		for {
			nodes := map[client.Path]string{}
			err := r.walk(ctx, r.root, nodes)
			if err == nil {
				done.Text = listing(nodes)
			}
			if !client.Retryable(err) || r.Sleep(ctx, 50*time.Millisecond) != nil {
				return err
			}
		}
	})
}

func (r *reader) walk(ctx context.Context, path client.Path, nodes map[client.Path]string) error {
	data, _, err := direct(r.c).Get(ctx, path)
	if err == nil && r.covers(path[len(r.root):]) {
		nodes[path] = string(data)
	}
	var names []string
	if err == nil {
		names, _, err = direct(r.c).Children(ctx, path)
	}
	if errors.Is(err, client.ErrNoNode) {
		return nil
	}
	for _, name := range sorting.Sorted(slices.Values(names)) {
		if err := r.walk(ctx, path+"/"+client.Path(name), nodes); err != nil {
			return err
		}
	}
	return err
}

// listing is nodes as text, in the order of their paths.
func listing(nodes map[client.Path]string) string {
	var all []string
	for _, path := range sorting.Keys(nodes) {
		all = append(all, fmt.Sprintf("%s=%s", path, nodes[path]))
	}
	return strings.Join(all, " ")
}
