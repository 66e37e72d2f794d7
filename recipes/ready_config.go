package recipes

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/client"
)

// ReadyConfig is a set of entries that change together, of any size.
//
//	DIR/ready          there while the entries are of one Publish; persistent
//	DIR/entries/NAME   an entry; persistent
//
// Guarantee: every Snapshot is what one Publish has published, whole.
//
// A Publish takes the flag away, changes the entries one by one, and puts it back. A reader looks
// at the flag before it reads the entries and after: if it is the same node, nothing was changed
// in between. A flag that is only looked at afterwards may be of a later Publish (B45).
//
// Who publishes holds a Grant that everybody shares who publishes. Each step is a Multi with its
// Check: what one has sent that holds it no more does not come between the steps of the next.
// If a publisher crashes, there is no configuration, which readers wait for, until the next one
// publishes.
//
// Errors: connection losses it survives; each step may be done twice. A Publish that fails leaves
// the flag away, or, if the outcome is unknown, may have put it back when all was done. If the
// grant is lost, it returns ErrPlaceLost or client.ErrSessionExpired.
type ReadyConfig struct {
	c              client.Client
	ready, entries client.Path
}

// NewReadyConfig returns the configuration that everybody shares who names the same directory.
func NewReadyConfig(c client.Client, dir client.Path) *ReadyConfig {
	return &ReadyConfig{c, join(dir, "ready"), join(dir, "entries")}
}

// Publish replaces all entries, while the grant is held.
func (f *ReadyConfig) Publish(ctx context.Context, g *Grant, entries map[string][]byte) error {
	if err := makeDir(ctx, f.c, g.p.session, f.entries); err != nil {
		return err
	}
	steps := []client.Op{client.Delete(f.ready, client.AnyVersion)}
	var old []string
	err := again(ctx, f.c, g.p.session, func() (err error) {
		old, _, err = f.c.Children(ctx, f.entries)
		return ignore(err, client.ErrNoNode) // the container was reaped
	})
	if err != nil {
		return err
	}
	for _, name := range old {
		if _, stays := entries[name]; !stays {
			steps = append(steps, client.Delete(join(f.entries, name), client.AnyVersion))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		path := join(f.entries, name) // which may be there: so two steps, each of which can be done again
		steps = append(steps, client.Create(path, nil, client.Persistent), client.Set(path, entries[name], client.AnyVersion))
	}
	for _, op := range append(steps, client.Create(f.ready, nil, client.Persistent)) {
		if err := f.step(ctx, g, op); err != nil {
			return err
		}
	}
	return nil
}

// step does one operation while the grant is held. What is done already is done.
func (f *ReadyConfig) step(ctx context.Context, g *Grant, op client.Op) error {
	for {
		err := again(ctx, f.c, g.p.session, func() error {
			_, err := f.c.Multi(ctx, g.Check(), op)
			return err
		})
		var refused *client.MultiError
		switch {
		case errors.As(err, &refused) && refused.Index == 0 && errors.Is(err, client.ErrNoNode):
			return fmt.Errorf("%w: %w", ErrPlaceLost, err) // a try before may have been done
		case op.Kind == client.OpDelete && errors.Is(err, client.ErrNoNode):
			return nil
		case op.Kind == client.OpCreate && errors.Is(err, client.ErrNodeExists):
			return nil
		case op.Kind == client.OpCreate && errors.Is(err, client.ErrNoNode):
			err = makeDir(ctx, f.c, g.p.session, op.Path.Parent()) // E8
		default:
			return err
		}
		if err != nil {
			return err
		}
	}
}

// Next returns the configuration as soon as it is a later one than that of after; the zero
// Snapshot is for the first. Some may be missed, but the last one is not.
func (f *ReadyConfig) Next(ctx context.Context, after Snapshot) (Snapshot, error) {
	session := f.c.Session()
	for {
		at, w, err := f.flag(ctx, session)
		if err != nil {
			return Snapshot{}, err
		}
		if at > after.At {
			s, whole, err := f.read(ctx, session, at)
			if err != nil || whole {
				forget(f.c.Runtime(), w)
				return s, err
			}
		}
		if err := awaitChange(ctx, f.c, session, w); err != nil {
			return Snapshot{}, err
		}
	}
}

// flag returns when the flag was put up, 0 if it is not, with a watch for its next change.
func (f *ReadyConfig) flag(ctx context.Context, session client.Session) (at client.Zxid, w client.Watch, err error) {
	err = again(ctx, f.c, session, func() error {
		stat, _, watch, err := f.c.ExistsW(ctx, f.ready)
		at, w = stat.Czxid, watch
		return err
	})
	return at, w, err
}

// read returns the entries, if all of them were read while the flag was up that was put up at an
// instant.
func (f *ReadyConfig) read(ctx context.Context, session client.Session, at client.Zxid) (s Snapshot, whole bool, err error) {
	err = again(ctx, f.c, session, func() error {
		s = Snapshot{Entries: make(map[string][]byte), At: at}
		names, _, err := f.c.Children(ctx, f.entries)
		err = ignore(err, client.ErrNoNode) // a container without entries is reaped
		for _, name := range names {
			if err == nil {
				s.Entries[name], _, err = f.c.Get(ctx, join(f.entries, name))
			}
		}
		if err := ignore(err, client.ErrNoNode); err != nil {
			return err
		}
		stat, _, flagErr := f.c.Exists(ctx, f.ready)
		whole = err == nil && stat.Czxid == at
		return flagErr
	})
	return s, whole, err
}
