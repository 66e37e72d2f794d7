package properties

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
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

func TestSlowThreadsCountAgainstNoDeadline(t *testing.T) {
	const ms = clock.Instant(time.Millisecond)
	for happened, missed := range map[clock.Instant]int{165 * ms: 0, 175 * ms: 1} {
		log := &history.Log{}
		statement := &history.Guest{Statement: &recorded.Statement{Name: "a call returns", Limit: 100 * time.Millisecond, DuringFaults: true}}
		log.Fact(history.Fact{Kind: factkind.DeclaredWithin, Client: 1, Guest: statement})
		for _, at := range []clock.Instant{10 * ms, 30 * ms} { // they overlap, and take 70 ms together
			log.Fact(history.Fact{Kind: factkind.ThreadDelayed, At: at, Guest: &history.Guest{Delay: &recorded.Delay{Process: 1, For: 50 * time.Millisecond}}})
		}
		log.Fact(history.Fact{Kind: factkind.DeclaredHappened, At: happened, Client: 1, Guest: statement})
		log.Fact(history.Fact{Kind: factkind.PropertiesAwaited, At: 9000 * ms, Guest: &history.Guest{Wait: &recorded.Wait{}}})
		var c outcome.Check
		checkDeadlines(log, &c)
		require.Len(t, c.Findings, missed, happened)
	}
}
