package recipes_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/dial"
	"github.com/zoobreak/zoobreak/client/realtime"
	"github.com/zoobreak/zoobreak/net/tcp"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/zooserver"
)

// inProcess is how a client reaches a server in this process.
type inProcess struct{ *zooserver.Ensemble }

func (m inProcess) Listen(string) (tcp.Listener, error) {
	return nil, errors.New("a client listens nowhere")
}

func (m inProcess) Dial(_ context.Context, addr string) (tcp.Socket, error) {
	c, err := m.Ensemble.Dial("tcp", addr, hang)
	if err != nil {
		return nil, err
	}
	return c.(tcp.Socket), nil
}

// hang is a time limit that only a hang exceeds, however busy the machine is.
const hang = 5 * time.Minute

// two runs a program with two clients of a server of its own, in real time.
func two(program func(ctx context.Context, a, b client.Client) error) {
	z, err := zooserver.Open(zooserver.InMemory())
	check(err)
	defer z.Close()
	rt := realtime.New(realtime.Config{Name: "example"})
	check(rt.Do("main", func() {
		a, err := dial.Open(rt, dial.Config{Servers: z.Addrs(), Sockets: inProcess{z}, Timeout: hang})
		check(err)
		b, err := dial.Open(rt, dial.Config{Servers: z.Addrs(), Sockets: inProcess{z}, Timeout: hang})
		check(err)
		ctx, cancel := rt.WithTimeout(context.Background(), hang)
		defer cancel()
		check(program(ctx, a, b))
		check(a.Close(ctx))
		check(b.Close(ctx))
	}))
	check(rt.Close())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// A leader publishes who it is, and others see it come and go.
func ExampleElection() {
	two(func(ctx context.Context, a, b client.Client) error {
		e := recipes.NewElection(a, "/service/leader")
		leading, err := e.Campaign(ctx, []byte("host a"))
		if err != nil {
			return err
		}
		seen, err := recipes.NewElection(b, "/service/leader").Next(ctx, 0)
		fmt.Printf("%s leads, and knows: %v\n", seen.Identity, seen.Token == leading.Token)
		if err := errors.Join(err, leading.Release(ctx)); err != nil {
			return err
		}
		_, err = e.Leader(ctx)
		fmt.Println(err)
		return nil
	})
	// Output:
	// host a leads, and knows: true
	// recipes: there is no leader
}

// What a former leader writes is refused, even if it does not know that it was succeeded.
func ExampleEpochElection() {
	two(func(ctx context.Context, a, b client.Client) error {
		old, err := recipes.NewEpochElection(a, "/boss").Campaign(ctx, []byte("a"))
		if err != nil {
			return err
		}
		_, err = old.Do(ctx, client.Create("/plan", []byte("of a"), client.Persistent))
		fmt.Println("a:", err)
		if err := b.Delete(ctx, "/boss/leader", client.AnyVersion); err != nil { // an operator's hand
			return err
		}
		now, err := recipes.NewEpochElection(b, "/boss").Campaign(ctx, []byte("b"))
		if err != nil {
			return err
		}
		_, err = old.Do(ctx, client.Set("/plan", []byte("stale"), client.AnyVersion))
		fmt.Println("a is deposed:", errors.Is(err, recipes.ErrDeposed))
		_, err = now.Do(ctx, client.Set("/plan", []byte("of b"), client.AnyVersion))
		fmt.Println("b:", err)
		return errors.Join(now.Resign(ctx), old.Resign(ctx))
	})
	// Output:
	// a: <nil>
	// a is deposed: true
	// b: <nil>
}

// A leader that did not say it was done is shut out before the next one acts.
func ExampleBreadcrumbElection() {
	two(func(ctx context.Context, a, b client.Client) error {
		cutOff := func(_ context.Context, who []byte) error {
			fmt.Printf("power off %s\n", who)
			return nil
		}
		old, err := recipes.NewBreadcrumbElection(a, "/active", cutOff).Campaign(ctx, []byte("a"))
		if err != nil {
			return err
		}
		if err := old.Release(ctx); err != nil { // it goes, but what it began may not be over
			return err
		}
		now, err := recipes.NewBreadcrumbElection(b, "/active", cutOff).Campaign(ctx, []byte("b"))
		if err != nil {
			return err
		}
		fmt.Println("b acts")
		return now.Resign(ctx)
	})
	// Output:
	// power off a
	// b acts
}

// Members come and go, and others are told.
func ExampleGroup() {
	two(func(ctx context.Context, a, b client.Client) error {
		member, err := recipes.NewGroup(a, "/workers").Join(ctx, "host a")
		if err != nil {
			return err
		}
		g := recipes.NewGroup(b, "/workers")
		v, err := g.Members(ctx)
		fmt.Println(v.Members)
		if err := errors.Join(err, member.Release(ctx)); err != nil {
			return err
		}
		v, err = g.Next(ctx, v)
		fmt.Println(v.Members)
		return err
	})
	// Output:
	// [host a]
	// []
}

// Two may add at once; each addition counts once.
func ExampleCounter() {
	two(func(ctx context.Context, a, b client.Client) error {
		var sum int64
		for _, c := range []client.Client{a, b, a} {
			n, err := recipes.OpenCounter(ctx, c, "/visits")
			if err != nil {
				return err
			}
			if sum, err = n.Add(ctx, 5); err != nil {
				return err
			}
			n.Close()
		}
		fmt.Println(sum)
		return nil
	})
	// Output: 15
}

// A change that comes from an old edition is refused, and Update begins anew.
func ExampleValue() {
	two(func(ctx context.Context, a, b client.Client) error {
		v, err := recipes.OpenValue(ctx, a, "/limits", []byte("1"))
		if err != nil {
			return err
		}
		old, err := v.Get(ctx)
		if err != nil {
			return err
		}
		data, err := v.Update(ctx, func(old []byte) []byte { return append([]byte("2"), old...) })
		fmt.Printf("%s\n", data)
		fmt.Println(errors.Is(v.TrySet(ctx, []byte("3"), old), client.ErrBadVersion))
		return err
	})
	// Output:
	// 21
	// true
}

// Numbers are given once, to whomever.
func ExampleSequencer() {
	two(func(ctx context.Context, a, b client.Client) error {
		for _, c := range []client.Client{a, b, a} {
			n, err := recipes.NewSequencer(c, "/ids").Next(ctx)
			if err != nil {
				return err
			}
			fmt.Println(n)
		}
		return nil
	})
	// Output:
	// 1
	// 2
	// 3
}

// All entries change at one instant.
func ExampleConfig() {
	two(func(ctx context.Context, a, b client.Client) error {
		old := map[string][]byte{"host": []byte("db-1"), "port": []byte("5432")}
		if err := recipes.NewConfig(a, "/db").Publish(ctx, old); err != nil {
			return err
		}
		f := recipes.NewConfig(b, "/db")
		s, err := f.Next(ctx, recipes.Snapshot{})
		fmt.Printf("%s\n", s.Entries)
		if err := errors.Join(err, f.Publish(ctx, map[string][]byte{"host": []byte("db-2")})); err != nil {
			return err
		}
		s, err = f.Next(ctx, s)
		fmt.Printf("%s\n", s.Entries)
		return err
	})
	// Output:
	// map[host:db-1 port:5432]
	// map[host:db-2]
}

// What one puts another takes, once.
func ExampleQueue() {
	two(func(ctx context.Context, a, b client.Client) error {
		q, err := recipes.OpenQueue(ctx, a, "/jobs")
		if err != nil {
			return err
		}
		if err := errors.Join(q.Put(ctx, []byte("first")), q.Put(ctx, []byte("second"))); err != nil {
			return err
		}
		p, err := recipes.OpenQueue(ctx, b, "/jobs")
		if err != nil {
			return err
		}
		data, err := p.Take(ctx)
		fmt.Printf("%s\n", data)
		return err
	})
	// Output: first
}

// The most urgent element comes first, whenever it was put.
func ExamplePriorityQueue() {
	two(func(ctx context.Context, a, b client.Client) error {
		q, err := recipes.OpenPriorityQueue(ctx, a, "/jobs")
		if err != nil {
			return err
		}
		if err := errors.Join(q.Put(ctx, []byte("sweep"), 9), q.Put(ctx, []byte("fire"), 0)); err != nil {
			return err
		}
		data, err := q.Take(ctx)
		fmt.Printf("%s\n", data)
		return err
	})
	// Output: fire
}

// An element that was taken stays until it is done: here it is given back.
func ExampleLockingQueue() {
	two(func(ctx context.Context, a, b client.Client) error {
		q, err := recipes.OpenLockingQueue(ctx, a, "/jobs")
		if err != nil {
			return err
		}
		if err := q.Put(ctx, []byte("build")); err != nil {
			return err
		}
		job, err := q.Take(ctx)
		if err != nil {
			return err
		}
		fmt.Printf("a is at %s, and gives up\n", job.Data)
		if err := job.Release(ctx); err != nil {
			return err
		}
		p, err := recipes.OpenLockingQueue(ctx, b, "/jobs")
		if err != nil {
			return err
		}
		job, err = p.Take(ctx)
		if err != nil {
			return err
		}
		fmt.Printf("b does %s\n", job.Data)
		return job.Done(ctx)
	})
	// Output:
	// a is at build, and gives up
	// b does build
}

// Who waits goes on when the gate is opened.
func ExampleBarrier() {
	two(func(ctx context.Context, a, b client.Client) error {
		gate := recipes.NewBarrier(a, "/gate")
		if err := gate.Shut(ctx); err != nil {
			return err
		}
		waiting := b.Runtime().Spawn("wait", func() {
			fmt.Println("through:", recipes.NewBarrier(b, "/gate").Wait(ctx))
		})
		fmt.Println("open")
		return errors.Join(gate.Open(ctx), waiting.Wait(ctx))
	})
	// Output:
	// open
	// through: <nil>
}

// Both begin together and end together.
func ExampleDoubleBarrier() {
	two(func(ctx context.Context, a, b client.Client) error {
		arrived := 0
		member := func(c client.Client) {
			arrived++
			m, err := recipes.NewDoubleBarrier(c, "/phase", 2).Enter(ctx, 0)
			if err != nil {
				return
			}
			fmt.Println("begun, with", arrived)
			m.Leave(ctx)
		}
		other := b.Runtime().Spawn("b", func() { member(b) })
		member(a)
		return other.Wait(ctx)
	})
	// Output:
	// begun, with 2
	// begun, with 2
}

// What is too much for one Multi changes as one all the same.
func ExampleReadyConfig() {
	two(func(ctx context.Context, a, b client.Client) error {
		turn, err := recipes.NewLock(a, "/db/lock").Acquire(ctx)
		if err != nil {
			return err
		}
		whole := map[string][]byte{"host": []byte("db-1"), "port": []byte("5432")}
		err = recipes.NewReadyConfig(a, "/db/conf").Publish(ctx, turn, whole)
		if err := errors.Join(err, turn.Release(ctx)); err != nil {
			return err
		}
		s, err := recipes.NewReadyConfig(b, "/db/conf").Next(ctx, recipes.Snapshot{})
		fmt.Printf("%s\n", s.Entries)
		return err
	})
	// Output: map[host:db-1 port:5432]
}

// What is due later is taken later.
func ExampleDelayQueue() {
	two(func(ctx context.Context, a, b client.Client) error {
		q, err := recipes.OpenDelayQueue(ctx, a, "/reminders", time.Now)
		if err != nil {
			return err
		}
		now := time.Now()
		err = errors.Join(
			q.Put(ctx, []byte("call back"), now.Add(30*time.Millisecond)),
			q.Put(ctx, []byte("write it down"), now))
		if err != nil {
			return err
		}
		for range 2 {
			data, err := q.Take(ctx)
			if err != nil {
				return err
			}
			fmt.Printf("%s\n", data)
		}
		return nil
	})
	// Output:
	// write it down
	// call back
}

// Both do it, or none.
func ExampleTwoPhaseCommit() {
	two(func(ctx context.Context, a, b client.Client) error {
		transfer := func(c client.Client, name string) *recipes.TwoPhaseCommit {
			return recipes.NewTwoPhaseCommit(c, client.Path("/transfers/"+name), 2, time.Hour)
		}
		credit := b.Runtime().Spawn("credit", func() {
			fmt.Println(transfer(b, "17").Commit(ctx, 1))
		})
		fmt.Println(transfer(a, "17").Commit(ctx, 0))
		credit.Wait(ctx)

		fmt.Println(transfer(b, "18").Abort(ctx)) // there is no such account
		fmt.Println(transfer(a, "18").Commit(ctx, 0))
		return nil
	})
	// Output:
	// true <nil>
	// true <nil>
	// false <nil>
	// false <nil>
}

// Whoever is there does what was submitted.
func ExampleMasterWorker() {
	two(func(ctx context.Context, a, b client.Client) error {
		jobs := recipes.NewMasterWorker(a, "/jobs")
		a.Runtime().Spawn("master", func() { jobs.Lead(ctx) })
		b.Runtime().Spawn("worker", func() {
			recipes.NewMasterWorker(b, "/jobs").Work(ctx, func(_ context.Context, job recipes.Job) []byte {
				return append([]byte("done: "), job.Task...)
			})
		})
		task, err := jobs.Submit(ctx, []byte("report"))
		if err != nil {
			return err
		}
		result, err := task.Result(ctx)
		fmt.Printf("%s\n", result)
		return err
	})
	// Output: done: report
}
