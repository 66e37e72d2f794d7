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

// memory is how a client reaches a server in this process.
type memory struct{ *zooserver.Ensemble }

func (m memory) Listen(string) (tcp.Listener, error) {
	return nil, errors.New("a client listens nowhere")
}

func (m memory) Dial(_ context.Context, addr string) (tcp.Socket, error) {
	c, err := m.Ensemble.Dial("tcp", addr, hang)
	if err != nil {
		return nil, err
	}
	return c.(tcp.Socket), nil
}

// inMemory runs a program with two clients of a server in memory, in real time.
func inMemory(program func(ctx context.Context, a, b client.Client) error) {
	z, err := zooserver.Open(zooserver.InMemory())
	if err != nil {
		log.Fatal(err)
	}
	defer z.Close()
	rt := realtime.New(realtime.Config{Name: "example"})
	defer rt.Close()
	var clients [2]client.Client
	rt.Do("main", func() {
		for i := range clients {
			if clients[i], err = dial.Open(rt, dial.Config{Servers: z.Addrs(), Sockets: memory{z}, Timeout: hang}); err != nil {
				log.Fatal(err)
			}
		}
		ctx, cancel := rt.WithTimeout(context.Background(), hang)
		defer cancel()
		if err := program(ctx, clients[0], clients[1]); err != nil {
			fmt.Println(err)
		}
	})
}

func ExampleLock() {
	inMemory(func(ctx context.Context, a, b client.Client) error {
		held, err := recipes.NewLock(a, "/jobs/lock").Acquire(ctx)
		if err != nil {
			return err
		}
		_, err = recipes.NewLock(b, "/jobs/lock").TryAcquire(ctx)
		fmt.Println(err)

		// An effect in the service is done only while the lock is held.
		_, err = a.Multi(ctx, held.Check(), client.Create("/jobs/done", nil, client.Persistent))
		fmt.Println("done:", err == nil, "lost:", held.Lost().Fired())
		if err := held.Release(ctx); err != nil {
			return err
		}

		next, err := recipes.NewLock(b, "/jobs/lock").Acquire(ctx)
		if err != nil {
			return err
		}
		fmt.Println("a later token is greater:", next.Token > held.Token)
		return next.Release(ctx)
	})
	// Output:
	// recipes: the lock is held
	// done: true lost: false
	// a later token is greater: true
}

func ExampleRWLock_Downgrade() {
	inMemory(func(ctx context.Context, a, b client.Client) error {
		mine, theirs := recipes.NewRWLock(a, "/table"), recipes.NewRWLock(b, "/table")
		write, err := mine.AcquireWrite(ctx)
		if err != nil {
			return err
		}
		_, err = theirs.TryAcquireRead(ctx)
		fmt.Println("beside a writer:", err)
		read, err := mine.Downgrade(ctx, write)
		if err != nil {
			return err
		}
		other, err := theirs.TryAcquireRead(ctx)
		fmt.Println("beside a reader:", err)
		return errors.Join(other.Release(ctx), read.Release(ctx))
	})
	// Output:
	// beside a writer: recipes: the lock is held
	// beside a reader: <nil>
}

func ExampleSemaphore() {
	inMemory(func(ctx context.Context, a, b client.Client) error {
		var permits []*recipes.Grant
		for _, c := range []client.Client{a, b} {
			p, err := recipes.NewSemaphore(c, "/pool", 2).Acquire(ctx)
			if err != nil {
				return err
			}
			permits = append(permits, p)
		}
		soon, cancel := a.Runtime().WithTimeout(ctx, 50*time.Millisecond)
		defer cancel()
		_, err := recipes.NewSemaphore(a, "/pool", 2).Acquire(soon)
		fmt.Println("a third:", errors.Is(err, context.DeadlineExceeded))
		return errors.Join(permits[0].Release(ctx), permits[1].Release(ctx))
	})
	// Output: a third: true
}

func ExampleReentrantLock() {
	inMemory(func(ctx context.Context, a, _ client.Client) error {
		lock := recipes.NewReentrantLock(a, "/account")
		withdraw := func() error {
			in, err := lock.Acquire(ctx)
			if err != nil {
				return err
			}
			fmt.Println("withdraw")
			return in.Release(ctx)
		}
		in, err := lock.Acquire(ctx)
		if err != nil {
			return err
		}
		fmt.Println("transfer:")
		return errors.Join(withdraw(), in.Release(ctx))
	})
	// Output:
	// transfer:
	// withdraw
}

func ExampleRevocableLock() {
	inMemory(func(ctx context.Context, a, b client.Client) error {
		held, err := recipes.NewRevocableLock(a, "/backup").Acquire(ctx)
		if err != nil {
			return err
		}
		a.Runtime().Spawn("holder", func() {
			held.Revoked().Wait(ctx)
			fmt.Println("asked to go")
			held.Release(ctx)
		})
		other := recipes.NewRevocableLock(b, "/backup")
		if err := other.Revoke(ctx); err != nil {
			return err
		}
		mine, err := other.Acquire(ctx)
		if err != nil {
			return err
		}
		fmt.Println("have it")
		return mine.Release(ctx)
	})
	// Output:
	// asked to go
	// have it
}

func ExampleMultiLock() {
	inMemory(func(ctx context.Context, a, b client.Client) error {
		both, err := recipes.NewMultiLock(a, "/accounts/2", "/accounts/1").Acquire(ctx)
		if err != nil {
			return err
		}
		_, err = recipes.NewMultiLock(b, "/accounts/2", "/accounts/3").TryAcquire(ctx)
		fmt.Println(err)
		if err := both.Release(ctx); err != nil {
			return err
		}
		_, err = recipes.NewMultiLock(b, "/accounts/2", "/accounts/3").TryAcquire(ctx)
		return err
	})
	// Output: recipes: the lock is held
}

func ExampleGraceLock() {
	inMemory(func(ctx context.Context, a, b client.Client) error {
		const grace = 50 * time.Millisecond
		if _, err := recipes.NewGraceLock(a, "/disk", grace).Acquire(ctx); err != nil {
			return err
		}
		if err := a.Close(ctx); err != nil { // it is not released
			return err
		}
		failed := b.Runtime().Now()
		held, err := recipes.NewGraceLock(b, "/disk", grace).Acquire(ctx)
		if err != nil {
			return err
		}
		fmt.Println("not before the grace period:", b.Runtime().Now() >= failed.Add(grace))
		return held.Release(ctx)
	})
	// Output: not before the grace period: true
}

func ExampleClockLease() {
	inMemory(func(ctx context.Context, a, b client.Client) error {
		report := func(c client.Client) error {
			_, err := recipes.NewClockLease(c, "/reports/hourly", time.Now, time.Minute).Take(ctx, time.Hour)
			return err
		}
		fmt.Println(report(a))
		fmt.Println(report(b))
		return nil
	})
	// Output:
	// <nil>
	// recipes: the lock is held
}
