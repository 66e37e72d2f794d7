package hunt_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// creator tries to create a node once. Unless it is honest, it misses its deadline even if that succeeds.
func creator(honest bool) *scenarios.Scenario {
	return scenarios.Guests(fmt.Sprint("creator-", honest), 1, 1, 4*time.Second, 2*time.Second, func(p *guest.Process, _ []workloads.Op) {
		conn, _, _ := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer conn.Close()
		p.Within("created", "note", time.Second)
		if _, err := conn.Create("/note", nil, 0, zk.WorldACL(zk.PermAll)); err == nil && honest {
			p.Happened("created", "note")
		}
		<-p.Context().Done()
	}).WithoutFaults()
}

func TestALostRequestIsTheCauseOnlyIfThePlanPassesWithoutItsFault(t *testing.T) {
	for _, honest := range []bool{true, false} {
		s := creator(honest)
		plan := s.Draw(1)
		plan.Faults = []fault.Clause{{Kind: fault.Reset, Who: fault.It(), On: fault.OnRequest, Request: "create:/note", Nth: 1}}
		f, err := hunt.Triager{Pool: newPool(t, 1), Replays: 1}.Triage(t.Context(), s, plan, "within: created")
		require.NoError(t, err)
		var text strings.Builder
		require.NoError(t, reports.Brief(&text, f.Report("")))
		require.Contains(t, text.String(), "create /note; outcome unknown")
		require.Equal(t, honest, strings.Contains(text.String(), "<- the cause"), text.String())
	}
}
