package client_test

import (
	"context"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/realtime"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/sim/proc"
)

// race has two tasks, of which one waits for the other. It needs no lock, and runs unchanged in virtual and in real time.
func race(rt client.Runtime) {
	ctx := context.Background()
	winner, over := "", rt.NewSignal("over")
	hare := rt.Spawn("hare", func() {
		over.Wait(ctx)
		fmt.Println("hare is beaten by", winner)
	})
	rt.Sleep(ctx, time.Millisecond)
	winner = "tortoise"
	fmt.Println(winner, "wins")
	over.Fire()
	hare.Wait(ctx)
}

func ExampleRuntime() {
	k := kernel.New()
	simulated := proc.New(k, proc.Config{Name: "race"})
	simulated.Spawn("tortoise", func() { race(simulated) })
	k.Run(clock.Instant(time.Second))

	rt := realtime.New(realtime.Config{Name: "race"})
	rt.Do("tortoise", func() { race(rt) })
	rt.Close()

	// Output:
	// tortoise wins
	// hare is beaten by tortoise
	// tortoise wins
	// hare is beaten by tortoise
}
