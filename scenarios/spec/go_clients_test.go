package spec_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

func withGoClient(t *testing.T, text string, client scenarios.Role) (*scenarios.Scenario, error) {
	name := filepath.Join(t.TempDir(), "system.yaml")
	require.NoError(t, os.WriteFile(name, []byte(text), 0o666))
	return spec.ReadWithClients(name, client)
}

// redisWith returns a Redis whose counter n is 41 when it is ready, with one client.
func redisWith(t *testing.T, run func(*guest.Process)) *scenarios.Scenario {
	realproc.Need(t)
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Skip("it needs redis-server")
	}
	s, err := withGoClient(t, `
duration: 3s
roles:
  - name: db
    server: true
    disk: true
    init: sleep 2; printf 'port 7000\nprotected-mode no\nhz 1\n' > /simdisk/conf
    command: redis-server /simdisk/conf
    ready: redis-cli -h $HOST -p 7000 ping
setup: redis-cli -h db1 -p 7000 set n 41
probe: redis-cli -h db1 -p 7000 ping
actions: [{name: bump, command: redis-cli -h db1 -p 7000 incrby n 100}]
`, scenarios.Role{Name: "worker", Count: 1, Run: run})
	require.NoError(t, err)
	return s
}

func TestGoClientsUseTheStartAndTheActionsOfAFile(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	var replies []string
	s := redisWith(t, func(p *guest.Process) {
		conn, err := p.Dial("tcp", "db1:7000", time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for range 2 {
			fmt.Fprintln(conn, "incr n")
			reply, _ := bufio.NewReader(conn).ReadString('\n')
			replies = append(replies, strings.TrimSpace(reply))
			time.Sleep(2 * time.Second)
		}
	})
	var snapshots tape.Cache
	defer snapshots.Close()
	for seed := uint64(1); seed <= 2; seed++ {
		p := s.Draw(seed)
		p.Faults, p.Lasting, replies = []fault.Clause{drawnAction(t, s)}, nil, nil
		out, _ := scenarios.Run(s, p, scenarios.Options{Snapshots: &snapshots})
		require.Equal(t, outcome.Pass, out.Verdict, "%s %v", out.Reason, out.Findings())
		require.Equal(t, []string{":42", ":143"}, replies)
		require.Equal(t, seed == 2, snapshots.TakeUse().Restored)
		afresh, _ := scenarios.Run(s, p, scenarios.Options{})
		require.Equal(t, afresh.Digest, out.Digest)
	}
}

// drawnAction returns the file's action as some seed draws it, moved to the first second.
func drawnAction(t *testing.T, s *scenarios.Scenario) fault.Clause {
	for seed := range uint64(20) {
		for _, c := range s.Draw(seed).Faults {
			if c.Kind == s.System.Actions[0].Kind() && !c.Waits() {
				c.At = clock.Span(time.Second)
				return c
			}
		}
	}
	t.Fatal("no seed draws the action")
	return fault.Clause{}
}

func TestTheTimelineOfAGoClientHasItsTraffic(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	s := redisWith(t, func(p *guest.Process) {
		p.Acquiring("job")
		if conn, err := p.Dial("tcp", "db1:7000", time.Second); err == nil {
			defer conn.Close()
			fmt.Fprint(conn, "*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n")
		}
		<-p.Context().Done()
	})
	p := s.Draw(1)
	second := clock.Span(time.Second)
	p.Faults, p.Lasting = []fault.Clause{{Kind: fault.Kill, Who: fault.Server(1), At: second, For: second}}, nil
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	require.Len(t, out.Findings(), 1)
	var text strings.Builder
	for _, step := range reports.Story(reports.Finding{Record: reports.Record{Finding: out.Findings()[0]}, Outcome: out}) {
		fmt.Fprintln(&text, step.Sentence(), step.Block)
	}
	require.Regexp(t, `(?s)worker1 -> db1: INCR n.*worker1 loses its connection to db1.*go_clients_test.go`, text.String())
}

func TestGoClientsThatDoNotFitTheFile(t *testing.T) {
	const server = "roles: [{name: db, server: true, command: sleep 9, depends_on: early}]"
	run := func(*guest.Process) {}
	for want, client := range map[string]scenarios.Role{
		"it needs a Run":             {Name: "worker", Count: 1},
		"its Count, 0,":              {Name: "worker", Run: run},
		"another role has that name": {Name: "db", Count: 1, Run: run},
		"no role can depend on it":   {Name: "early", Count: 1, Run: run},
	} {
		_, err := withGoClient(t, server, client)
		require.ErrorContains(t, err, want)
	}
	_, err := withGoClient(t, "roles: [{name: app, command: sleep 9}]", scenarios.Role{Name: "worker", Count: 1, Run: run})
	require.ErrorContains(t, err, "needs a role with server: true")
}
