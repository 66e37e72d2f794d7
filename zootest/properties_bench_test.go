package zootest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios"
)

// fillTree creates ten directories of 100 nodes, and then writes each node once.
func fillTree(p *Process) {
	withSession(p, func(c *zk.Conn) {
		for dir := range 10 {
			c.Create(fmt.Sprint("/d", dir), nil, 0, anybody)
		}
		for i := range 1000 {
			c.Create(fmt.Sprint("/d", i%10, "/", i), []byte("open"), 0, anybody)
		}
		for i := range 1000 {
			c.Set(fmt.Sprint("/d", i%10, "/", i), []byte("done"), -1)
		}
	})
}

func noneEmpty(nodes ...Znode) error {
	for _, n := range nodes {
		if n.Data() == "" {
			return errors.New("it is empty")
		}
	}
	return nil
}

// BenchmarkInvariants reports what ten invariants cost, as a share of the same seed without them.
func BenchmarkInvariants(b *testing.B) {
	s := scenario("invariants", World{Clients: 1, Duration: 30 * time.Second}.orDefault(), fillTree).WithoutFaults()
	run, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{History: true})
	measure := func(name string, check func(t *Tree, dir string) error) {
		var set properties.Set
		for i := range 10 {
			dir := fmt.Sprint("/d", i)
			set.OfTree = append(set.OfTree, properties.Property{Kind: recorded.Always, Name: dir, Check: func(t *Tree) error { return check(t, dir) }})
		}
		b.Run(name, func(b *testing.B) {
			var seed time.Duration
			for range b.N {
				b.StopTimer()
				start := time.Now()
				scenarios.Run(s, s.Draw(1), scenarios.Options{})
				seed += time.Since(start)
				b.StartTimer()
				c := set.Checkers()[0].Check(run.History)
				require.Equal(b, outcome.Pass, c.Verdict)
				require.Greater(b, c.Examined, 10*2000)
			}
			b.ReportMetric(b.Elapsed().Seconds()/seed.Seconds(), "seeds/op")
		})
	}
	measure("each reads its directory", func(t *Tree, dir string) error { return noneEmpty(t.Children(dir)...) })
	measure("each reads every node", func(t *Tree, _ string) error { return noneEmpty(t.Glob("/d*/*")...) })
	measure("each reads every change", func(t *Tree, _ string) (err error) {
		for _, after := range t.Changes("/d*/*") {
			err = errors.Join(err, noneEmpty(after))
		}
		return err
	})
}
