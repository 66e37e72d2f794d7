package recipes

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/client"
)

// Config is a set of entries that change together.
//
//	DIR         its version counts the changes; persistent
//	DIR/NAME    an entry; persistent
//
// Guarantee: every Snapshot is the state after one Publish and before the next.
//
// A Publish is one Multi that also sets DIR, so a reader can tell by its version, and does not
// depend on reading in the right order (B45), and a writer that crashes leaves nothing half
// done (B46). What does not fit in one Multi needs a ready flag: ReadyConfig.
//
// Errors: connection losses it survives. A Publish whose answer is lost is tried again: to
// replace the whole twice by the same is the same. It replaces what was published meanwhile as
// well, so where there are several writers let each hold a lock. A Publish that fails has had
// no effect, unless the error is client.ErrUnknownOutcome.
type Config struct {
	c   client.Client
	dir client.Path
}

// NewConfig returns the configuration that everybody shares who names the same directory.
func NewConfig(c client.Client, dir client.Path) *Config { return &Config{c, dir} }

// Snapshot is a configuration at one moment.
type Snapshot struct {
	Entries map[string][]byte
	At      client.Zxid // greater than that of every snapshot before
}

// Publish replaces all entries.
func (f *Config) Publish(ctx context.Context, entries map[string][]byte) error {
	session, unknown := f.c.Session(), false
	for {
		old, stat, err := f.names(ctx, session)
		if err != nil {
			return uncertain(err, unknown)
		}
		err = again(ctx, f.c, session, func() error {
			_, err := f.c.Multi(ctx, f.changes(old, stat.Version, entries)...)
			return err
		})
		switch {
		case errors.Is(err, client.ErrBadVersion), errors.Is(err, client.ErrNodeExists), errors.Is(err, client.ErrNoNode):
			// Another has published, or we have, and the answer was lost.
			unknown = unknown || errors.Is(err, client.ErrUnknownOutcome)
		default:
			return uncertain(err, unknown)
		}
	}
}

// changes are the operations that make the entries of the old ones.
func (f *Config) changes(old []string, version int32, entries map[string][]byte) []client.Op {
	ops := change(f.dir, nil, version)
	for _, name := range old {
		if _, stays := entries[name]; !stays {
			ops = append(ops, client.Delete(join(f.dir, name), client.AnyVersion))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		if path := join(f.dir, name); slices.Contains(old, name) {
			ops = append(ops, client.Set(path, entries[name], client.AnyVersion))
		} else {
			ops = append(ops, client.Create(path, entries[name], client.Persistent))
		}
	}
	return ops
}

// names returns which entries there are.
func (f *Config) names(ctx context.Context, session client.Session) (names []string, stat client.Stat, err error) {
	err = onNode(ctx, f.c, session, f.dir, nil, func() (err error) {
		names, stat, err = f.c.Children(ctx, f.dir)
		return err
	})
	return names, stat, err
}

// Next returns the configuration as soon as it is a later one than that of after; the zero
// Snapshot is for the first. Some may be missed, but the last one is not.
func (f *Config) Next(ctx context.Context, after Snapshot) (Snapshot, error) {
	session := f.c.Session()
	for {
		s, w, err := f.read(ctx, session)
		if err != nil {
			return Snapshot{}, err
		}
		if s.At > after.At {
			forget(f.c.Runtime(), w)
			return s, nil
		}
		if err := awaitChange(ctx, f.c, session, w); err != nil {
			return Snapshot{}, err
		}
	}
}

// read returns a snapshot, with a watch for the next one. A directory that nobody has
// published to is a snapshot too, of nothing. That the entries are of one Publish is what the
// version says, read at the same instant as they are.
func (f *Config) read(ctx context.Context, session client.Session) (s Snapshot, w client.Watch, err error) {
	for {
		names, stat, err := f.names(ctx, session)
		if err != nil {
			return Snapshot{}, nil, err
		}
		err = again(ctx, f.c, session, func() (err error) {
			_, _, w, err = f.c.GetW(ctx, f.dir)
			return err
		})
		if err != nil {
			return Snapshot{}, nil, err
		}
		ops := []client.Op{client.Get(f.dir)}
		for _, name := range names {
			ops = append(ops, client.Get(join(f.dir, name)))
		}
		var results []client.Result
		err = again(ctx, f.c, session, func() (err error) {
			results, err = f.c.MultiRead(ctx, ops...)
			return cmp.Or(err, refusal(results))
		})
		if err == nil && results[0].Err == nil && results[0].Stat.Mzxid == stat.Mzxid {
			return snapshot(names, results), w, nil
		}
		forget(f.c.Runtime(), w)
		if err != nil {
			return Snapshot{}, nil, err
		}
	}
}

func snapshot(names []string, results []client.Result) Snapshot {
	s := Snapshot{Entries: make(map[string][]byte), At: results[0].Stat.Mzxid}
	for i, name := range names {
		s.Entries[name] = results[i+1].Data
	}
	return s
}
