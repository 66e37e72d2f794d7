package zootest_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest"
)

// runCalmly runs a cluster without faults, by the rules of an engine.
func runCalmly(c zootest.Cluster, engine int) *outcome.Outcome {
	c.Duration = 2 * time.Second
	s := c.Scenario().WithoutFaults()
	p := s.Draw(1)
	p.Engine = engine
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	return out
}

func TestTheErrorOfAGoProbeIsInItsSignature(t *testing.T) {
	const outage = "service-recovers: the probe never succeeds"
	c := storeCluster(nil, false)
	c.Probe = func(*zootest.Process) error { return errors.New("the store is read-only") }
	require.Equal(t, outage+"; the store is read-only", runCalmly(c, scenarios.Engine).Findings()[0].Signature)
	_, found := runCalmly(c, 7).Find(outage)
	require.True(t, found, "the signature that engine 7 stored still matches")
}

func awaitGrant(p *zootest.Process) {
	p.Acquiring("job")
	if conn, err := p.Dial("tcp", "store1:7000", time.Second); err == nil {
		defer conn.Close()
		fmt.Fprintln(conn, "push me")
	}
	<-p.Context().Done()
}

func TestTheTimelineShowsWhereAGoClientWaits(t *testing.T) {
	c := storeCluster(nil, false)
	c.Clients = []zootest.Role{{Name: "waiter", Count: 1, Run: awaitGrant}}
	out := runCalmly(c, scenarios.Engine)
	require.Len(t, out.Findings(), 1)
	var text strings.Builder
	for _, step := range reports.Story(reports.Finding{Record: reports.Record{Finding: out.Findings()[0]}, Outcome: out}) {
		fmt.Fprintln(&text, step.Text, step.Block)
	}
	require.Regexp(t, `(?s)sends "push me".*waits in its main thread.*awaitGrant`, text.String())
}

// unclosable is an engine that keeps its lock until its process ends.
type unclosable struct{ database }

func (unclosable) Close() error { return errors.New("the flush has failed") }

func TestAnEngineWhoseCloseFailsGetsANewProcess(t *testing.T) {
	if !guest.Exact {
		t.Skip("needs the simulated disk of tier B")
	}
	var owner *zootest.Process
	open := func(p *zootest.Process, host string) (database, error) {
		if owner == p {
			return nil, errors.New("the lock is held")
		}
		owner = p
		d, err := openStore(true)(p, host)
		return unclosable{d}, err
	}
	c := zootest.Cluster{Workload: workloadsOf(open)[0].workload}
	require.Equal(t, outcome.Pass, runCalmly(c, scenarios.Engine).Verdict)
	require.Equal(t, outcome.Fail, runCalmly(c, 7).Verdict)
}
