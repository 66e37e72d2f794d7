package spec_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func TestGuessesAimAtTheReplyThatAServerLostByChance(t *testing.T) {
	const (
		sec    = clock.Span(time.Second)
		system = "zookeeper: 3\nroles:\n  - {name: broker, server: true, count: 3, depends_on: [zookeeper], command: sleep 1000}\n  - {name: user, command: sleep 1000}\n"
		wanted = "[at 2s for 1s kill server 5 at 2s for 1s kill server 6 at 5s on replying [setData:/state] 1 reset it]"
	)
	for faults, allowed := range map[string]bool{"": true, "faults: {kinds: [kill]}": false} {
		file := filepath.Join(t.TempDir(), "s.yaml")
		require.NoError(t, os.WriteFile(file, []byte(system+faults), 0o666))
		s, _, err := readShortFile(file)
		require.NoError(t, err)
		p := s.Draw(4)
		p.Faults = nil
		lost := fault.Clause{Kind: fault.Reset, Who: fault.It(), On: fault.OnReplying, Request: "setData:/state", Nth: 1}
		run := &shrink.Clues{Mishaps: []caveats.Mishap{{At: 4 * sec, Client: -4, Fault: lost}}}
		run.Requests = func([]byte) caveats.Timetable {
			return caveats.Timetable{{Class: lost.Request, Times: []clock.Span{5 * sec, 6 * sec}}}
		}
		for i, server := range []int{4, 5, 6, 1} {
			at := clock.Span(i+1) * sec
			p.Faults = append(p.Faults, fault.Clause{Kind: fault.Kill, Who: fault.Server(server), At: at, For: sec, Pattern: "rolling-restart"})
			run.Faults = append(run.Faults, shrink.Fault{Index: i, Begin: at, End: at + sec, Servers: []int{server}})
		}
		stalls := func(q *scenarios.Plan) bool { return q.AimsAtZooKeeper && fmt.Sprint(q.Faults) == wanted }
		small, _ := shrink.LimitsOf(s, p, shrink.Premises{}).Guess(p, run, "stall", stalls, 10)
		require.Equal(t, allowed, stalls(small), faults)
	}
}
