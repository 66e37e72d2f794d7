package recipes

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/client"
)

// Lead waits until the caller is the master, and gives tasks to workers until ctx ends or another
// one may be the master: then it returns ErrDeposed, and may be called again.
func (m *MasterWorker) Lead(ctx context.Context) error {
	r, err := m.masters.Campaign(ctx, nil)
	if err != nil {
		return err
	}
	defer r.release()
	leads, cancel := until(ctx, m.c.Runtime(), r.Lost())
	defer cancel()
	for err == nil {
		err = m.assign(leads, r)
	}
	if r.Lost().Fired() {
		return ErrDeposed
	}
	return err
}

// assign gives out what there is, or waits until something has changed.
func (m *MasterWorker) assign(ctx context.Context, r *Reign) error {
	session := r.g.p.session
	_, newTask, err := watchNames(ctx, m.c, session, m.tasks)
	if err != nil {
		return err
	}
	_, newWorker, err := watchNames(ctx, m.c, session, m.workers)
	if err != nil {
		forget(m.c.Runtime(), newTask)
		return err
	}
	b, err := m.look(ctx, session)
	if err == nil {
		if changes := b.changes(); len(changes) > 0 {
			err = m.change(ctx, r, changes)
		} else {
			return awaitEither(ctx, m.c, session, newTask, newWorker)
		}
	}
	forget(m.c.Runtime(), newTask)
	forget(m.c.Runtime(), newWorker)
	return err
}

// board is who has what to do, at one instant.
type board struct {
	workers, tasks, done []string
	assigned             map[string][]string // by worker, also of those that are gone
	had                  []string            // whoever is in assigned, in order
}

// look reads the board. Who has tasks is read first: only a master gives any to others, and there
// is no other one.
func (m *MasterWorker) look(ctx context.Context, session client.Session) (b board, err error) {
	err = again(ctx, m.c, session, func() error {
		if err := m.c.Sync(ctx, m.tasks); err != nil { // an answer may have been lost
			return err
		}
		had, _, err := m.c.Children(ctx, m.assigned)
		if err = ignore(err, client.ErrNoNode); err != nil {
			return err
		}
		slices.Sort(had)
		ops := []client.Op{client.Children(m.workers), client.Children(m.tasks), client.Children(m.done)}
		for _, worker := range had {
			ops = append(ops, client.Children(join(m.assigned, worker)))
		}
		results, err := m.c.MultiRead(ctx, ops...)
		if err = cmp.Or(err, refusal(results)); err != nil {
			return err
		}
		for i := range results { // a directory that is not there is empty
			slices.Sort(results[i].Children)
		}
		b = board{results[0].Children, results[1].Children, results[2].Children, map[string][]string{}, had}
		for i, worker := range had {
			b.assigned[worker] = results[3+i].Children
		}
		return nil
	})
	return b, err
}

// move is a task that gets a worker, instead of the one that had it: "" if nobody had, or if nobody
// needs to have it any more.
type move struct{ task, from, to string }

// changes says what is to be given to whom: what nobody has, and what those had who are gone. They
// may have had what is done already (worker.drop); nobody else gets that.
func (b *board) changes() (all []move) {
	if len(b.workers) == 0 {
		return nil
	}
	taken := map[string]bool{}
	for _, name := range b.done {
		taken[name] = true
	}
	for _, worker := range b.had {
		gone := !slices.Contains(b.workers, worker)
		for _, name := range b.assigned[worker] {
			open := slices.Contains(b.tasks, name) && !slices.Contains(b.done, name)
			taken[name] = true
			switch {
			case gone && open:
				all = append(all, b.give(name, worker))
			case gone:
				all = append(all, move{task: name, from: worker})
			}
		}
	}
	for _, name := range b.tasks {
		if !taken[name] {
			all = append(all, b.give(name, ""))
		}
	}
	return all
}

// give gives a task to the worker that has least to do.
func (b *board) give(task, from string) move {
	to := slices.MinFunc(b.workers, func(x, y string) int { return len(b.assigned[x]) - len(b.assigned[y]) })
	b.assigned[to] = append(b.assigned[to], task)
	return move{task, from, to}
}

// change carries changes out, as long as the caller is the master. If something is not as it was,
// the rest is left to the next look.
func (m *MasterWorker) change(ctx context.Context, r *Reign, changes []move) error {
	for _, x := range changes {
		if x.to != "" {
			if err := makeDir(ctx, m.c, r.g.p.session, join(m.assigned, x.to)); err != nil {
				return err
			}
		}
		_, err := r.Do(ctx, m.ops(x)...)
		switch {
		case errors.Is(err, client.ErrNoNode), errors.Is(err, client.ErrNodeExists):
			return nil
		case client.Retryable(err):
			return rest(ctx, m.c, r.g.p.session)
		case err != nil:
			return err
		}
	}
	return nil
}

// ops is what a move consists of.
func (m *MasterWorker) ops(x move) (ops []client.Op) {
	if x.to != "" {
		ops = append(ops,
			client.Check(join(m.tasks, x.task), client.AnyVersion),
			client.Check(join(m.workers, x.to), client.AnyVersion),
			client.Create(join(join(m.assigned, x.to), x.task), nil, client.Persistent))
	}
	if x.from != "" {
		ops = append(ops, client.Delete(join(join(m.assigned, x.from), x.task), client.AnyVersion))
	}
	return ops
}
