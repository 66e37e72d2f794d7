package properties

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

func TestALimitDuringFaultsStopsOnlyWithItsProcess(t *testing.T) {
	const second = clock.Instant(time.Second)
	for kind, missed := range map[string]int{"cut": 1, "pause": 0, "clockfreeze": 0, "kill": 0} {
		log, fault := &history.Log{}, &history.Fault{Kind: kind}
		statement := &history.Guest{Statement: &recorded.Statement{Name: "a call returns", Limit: 2 * time.Second, DuringFaults: true}}
		log.Fact(history.Fact{Kind: factkind.DeclaredWithin, Client: 1, Guest: statement})
		log.Fact(history.Fact{Kind: history.FaultOn, At: second, Fault: fault, Hosts: &history.Hosts{Clients: []int{1}}})
		if kind == "kill" {
			log.Fact(history.Fact{Kind: history.ClientStopped, At: second, Client: 1})
		}
		log.Fact(history.Fact{Kind: history.FaultOff, At: 9 * second, Fault: fault})
		if kind != "kill" {
			log.Fact(history.Fact{Kind: factkind.DeclaredHappened, At: 9 * second, Client: 1, Guest: statement})
		}
		log.Fact(history.Fact{Kind: factkind.PropertiesAwaited, At: 60 * second, Guest: &history.Guest{Wait: &recorded.Wait{Since: 10 * second}}})
		var c outcome.Check
		checkDeadlines(log, &c)
		require.Len(t, c.Findings, missed, kind)
	}
}
