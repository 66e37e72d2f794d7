//go:build zoobreak_exact

package exact_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

func TestACleanupBelongsToItsIncarnation(t *testing.T) {
	slowtest.ShortSeeds(t)
	runs := zootest.Promise{ID: "runs", Quote: "A cleanup runs.", Class: outcome.Bug}
	kill := zootest.Faults(func(*rand.Rand) []fault.Clause {
		return []fault.Clause{{Kind: fault.Kill, Who: fault.Client(1), At: clock.Span(time.Second), For: clock.Span(time.Second)}}
	})
	zootest.Hunt(t, zootest.World{Servers: 1, Clients: 1, Kills: true}, func(p *zootest.Process) {
		returned := false
		t.Cleanup(func() {
			if !returned || exact.Current() != exact.World(p) {
				t.Error("a cleanup ran for a killed incarnation, or outside its process")
			}
			if p.Life() > 1 {
				runs.Looked(p, "") // the only operation, so that the hunt is vacuous unless this runs
			}
		})
		<-p.Context().Done()
		returned = true
	}, kill, zootest.Judge(runs.Checker()), zootest.Seeds(4))
}
