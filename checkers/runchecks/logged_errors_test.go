package runchecks

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// logging returns a history in which a client prints some lines before a fault, and others after it.
func logging(before, after []string) *history.Log {
	log := &history.Log{End: &history.End{}}
	for i, lines := range [][]string{before, after} {
		for _, line := range lines {
			log.Call(0, history.Op{Client: 1, Kind: history.Note, Name: line})
		}
		if i == 0 {
			log.Fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "expire"}})
		}
	}
	return log
}

func TestALoggedErrorIsToldOnlyIfItNeedsAFault(t *testing.T) {
	trace := []string{
		"ERROR listener failed: java.util.ConcurrentModificationException",
		"java.util.ConcurrentModificationException: null",
		"\tat java.base/java.util.HashMap$HashIterator.nextNode(HashMap.java:1597)",
		"\tat io.shop.Registry.recover(Registry.java:231)",
	}
	warnings := LoggedErrors(logging(nil, trace))
	require.Len(t, warnings, 1)
	require.Contains(t, warnings[0].Message, "Registry.java:231 (io.shop.Registry.recover): java.util.ConcurrentModificationException")
	require.Len(t, WithoutUsualErrors(warnings, logging(nil, nil)), 1)
	require.Empty(t, WithoutUsualErrors(warnings, logging(trace, nil)))
	require.Empty(t, LoggedErrors(logging(trace, trace)))
}

func TestALoggedErrorThatIsRetriedIsHandled(t *testing.T) {
	trace := func(heading string) []string {
		return []string{heading, "Traceback (most recent call last):", `  File "app.py", line 7, in sync`, "    retrying(leaders[0])", "IndexError: empty"}
	}
	require.Len(t, LoggedErrors(logging(nil, trace("ERROR the sync failed"))), 1)
	retried := logging(nil, trace("ERROR the sync failed; retrying"))
	require.Empty(t, LoggedErrors(retried))

	retried.Fact(history.Fact{Kind: history.Healed})
	for _, line := range trace("ERROR the sync failed; retrying") {
		retried.Call(clock.Instant(time.Minute), history.Op{Client: 1, Kind: history.Note, Name: line})
	}
	require.Len(t, LoggedErrors(retried), 1, "it goes on long after the faults")
}
