package recipes

import (
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/client"
)

// MasterWorker has tasks done by whoever is there. A master gives them to workers, and gives those
// of a worker that is gone to others.
//
//	DIR/master/...                        an EpochElection of masters
//	DIR/workers/NONCE-worker-0000000042   a worker; ephemeral
//	DIR/tasks/NONCE                       a task; persistent, until its result was read
//	DIR/assigned/WORKER/NONCE             the worker is to do the task; persistent, in a container
//	DIR/done/NONCE                        its result; persistent, until it was read
//
// Guarantee: a task whose Submit has returned nil is done at least once, as long as there are a
// master and a worker, and has one result: of a worker that had not been given up when it was done.
//
// A worker that is cut off is given up when its session ends, and may be at its task still when
// another one is: the context of its job ends before that, unless it stands still. What must not
// happen twice carries the Token of the job.
//
// Errors: connection losses it survives. What a master does is fenced by its epoch, so that two
// never give one task away; what a worker has done counts only if its own node is there. A
// result stays when who has submitted the task dies: nobody knows whether it comes back.
type MasterWorker struct {
	c                              client.Client
	masters                        *EpochElection
	workers, tasks, assigned, done client.Path
}

// NewMasterWorker returns what everybody shares who names the same directory: masters, workers and
// who has something to be done.
func NewMasterWorker(c client.Client, dir client.Path) *MasterWorker {
	return &MasterWorker{c, NewEpochElection(c, join(dir, "master")), join(dir, "workers"), join(dir, "tasks"), join(dir, "assigned"), join(dir, "done")}
}

// Task is something that was submitted.
type Task struct {
	m    *MasterWorker
	name string
}

// Submit has a task done. Its name is a nonce, so it can be made again when an answer is lost: it
// is there until its result was read. With client.ErrUnknownOutcome the task may be there, and is
// returned too.
func (m *MasterWorker) Submit(ctx context.Context, task []byte) (*Task, error) {
	t := &Task{m, m.c.Nonce()}
	return t, ensure(ctx, m.c, m.c.Session(), join(m.tasks, t.name), task, client.Persistent)
}

// Result waits until the task is done, and returns what came of it, once.
func (t *Task) Result(ctx context.Context) (result []byte, err error) {
	c, session, done := t.m.c, t.m.c.Session(), join(t.m.done, t.name)
	for {
		var there bool
		var w client.Watch
		err := again(ctx, c, session, func() (err error) {
			_, there, w, err = c.ExistsW(ctx, done)
			return err
		})
		if err != nil {
			return nil, err
		}
		if there {
			forget(c.Runtime(), w)
			break
		}
		if err := awaitChange(ctx, c, session, w); err != nil {
			return nil, err
		}
	}
	err = again(ctx, c, session, func() (err error) {
		result, _, err = c.Get(ctx, done)
		return err
	})
	if err != nil {
		return nil, err
	}
	return result, again(ctx, c, session, func() error {
		_, err := c.Multi(ctx, client.Delete(done, client.AnyVersion), client.Delete(join(t.m.tasks, t.name), client.AnyVersion))
		return ignore(err, client.ErrNoNode) // an answer was lost
	})
}

// Job is a task that a worker is to do.
type Job struct {
	Task  []byte
	Token client.Zxid // greater than that of everybody who was to do it before
}

// Work does tasks, one after the other, until ctx ends or the worker may have been given up: then
// it returns ErrPlaceLost, and may be called again. Do returns the result; its context ends when
// the task may be another's.
func (m *MasterWorker) Work(ctx context.Context, do func(ctx context.Context, job Job) []byte) error {
	p, err := takePlace(ctx, m.c, m.workers, "worker", nil)
	if err != nil {
		return err
	}
	w := &worker{m, grant(p), join(m.assigned, p.name), do}
	defer w.release()
	held, cancel := until(ctx, m.c.Runtime(), w.Lost())
	defer cancel()
	for err == nil {
		err = w.work(held)
	}
	if w.Lost().Fired() {
		return ErrPlaceLost
	}
	return err
}

// worker is one that is there.
type worker struct {
	m *MasterWorker
	*Grant
	mine client.Path // the tasks that it is to do
	do   func(ctx context.Context, job Job) []byte
}

// work does all that there is to do, or waits until there is something.
func (w *worker) work(ctx context.Context) error {
	names, change, err := watchNames(ctx, w.m.c, w.p.session, w.mine)
	if err != nil {
		return err
	}
	if len(names) == 0 {
		return awaitChange(ctx, w.m.c, w.p.session, change)
	}
	forget(w.m.c.Runtime(), change)
	for _, name := range names {
		job, err := w.job(ctx, name)
		switch {
		case err == nil:
			err = w.carryOut(ctx, name, job)
		case errors.Is(err, client.ErrNoNode):
			err = w.drop(ctx, name)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// carryOut does a task, and says so.
func (w *worker) carryOut(ctx context.Context, name string, job Job) error {
	result := w.do(ctx, job)
	if ctx.Err() != nil {
		return ctx.Err() // it was told to stop: what it returns is no result
	}
	return w.report(ctx, name, result)
}

// job returns what a task says.
func (w *worker) job(ctx context.Context, name string) (job Job, err error) {
	err = again(ctx, w.m.c, w.p.session, func() error {
		results, err := w.m.c.MultiRead(ctx, client.Get(join(w.m.tasks, name)), client.Get(join(w.mine, name)))
		if err == nil {
			err = errors.Join(results[0].Err, results[1].Err)
		}
		if err == nil {
			job = Job{results[0].Data, results[1].Stat.Czxid}
		}
		return err
	})
	return job, err
}

// report says that a task is done, if the worker has not been given up. Only it and a master that
// has given it up take the task from it; so if the worker is there and the task is not, then an
// answer was lost.
func (w *worker) report(ctx context.Context, name string, result []byte) error {
	for {
		err := again(ctx, w.m.c, w.p.session, func() error {
			_, err := w.m.c.Multi(ctx,
				w.Check(),
				client.Delete(join(w.mine, name), client.AnyVersion),
				client.Check(join(w.m.tasks, name), client.AnyVersion),
				client.Create(join(w.m.done, name), result, client.Persistent))
			return err
		})
		var refused *client.MultiError
		switch {
		case !errors.As(err, &refused):
			return err
		case errors.Is(err, client.ErrNodeExists), errors.Is(err, client.ErrNoNode) && refused.Index == 2:
			return w.drop(ctx, name)
		case !errors.Is(err, client.ErrNoNode):
			return err
		case refused.Index == 0:
			return ErrPlaceLost
		case refused.Index == 1:
			return nil
		}
		if err := makeDir(ctx, w.m.c, w.p.session, w.m.done); err != nil { // E8
			return err
		}
	}
}

// drop lets go of a task that has its result already:
//
//  1. The master gives it to the worker, and the answer is lost.
//  2. The worker does it, and says so; the result may even have been read.
//  3. The master's library asks for the same once more, by itself, and the worker has it again.
func (w *worker) drop(ctx context.Context, name string) error {
	return again(ctx, w.m.c, w.p.session, func() error {
		return ignore(w.m.c.Delete(ctx, join(w.mine, name), client.AnyVersion), client.ErrNoNode)
	})
}
