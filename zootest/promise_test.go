package zootest

import (
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestAPromiseIsCheckedFromSeveralGoroutines(t *testing.T) {
	promise := Promise{ID: "stays", Quote: "It stays.", Class: outcome.Bug}
	s := scenarios.Guests("promise", 1, 1, time.Second, time.Second, func(p *Process, _ []workloads.Op) {
		var all sync.WaitGroup
		all.Go(func() { p.Counter("db").Read() })
		for _, wrong := range []string{"", "gone", ""} {
			all.Go(func() { promise.Looked(p, wrong) })
		}
		all.Wait()
	}).WithoutFaults()
	out, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{History: true})
	check := promise.Checker().Check(out.History)
	require.Equal(t, outcome.Fail, check.Verdict, check.Reason)
	require.Equal(t, 3, check.Examined)
	require.Contains(t, check.Findings[0].Message, "gone")
}
