package spec_test

import (
	"bufio"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestGoClientsReachContainersByAllTheirNames(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	realproc.Need(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	image, config := t.TempDir()+"/redis.tar", ti.Config{Cmd: []string{"redis-server", "--protected-mode", "no"}}
	ti.Save(t, image, ti.New(t, config, ti.Programs(t, "redis-server")))
	for text, names := range map[string][]string{
		"roles: [{name: db, server: true, image: %q}]":                                               {"db", "db1"},
		"services: {main_db: {image: %q, hostname: first, networks: {default: {aliases: [store]}}}}": {"main_db", "first", "store"},
	} {
		var reached []string
		s, err := withGoClient(t, fmt.Sprintf(text, image), scenarios.Role{Name: "worker", Count: 1, Run: func(p *guest.Process) {
			for _, name := range names {
				if answersPing(p, name) {
					reached = append(reached, name)
				}
			}
		}})
		require.NoError(t, err)
		p := s.Draw(1)
		p.Faults, p.Lasting = nil, nil
		out, _ := scenarios.Run(s, p, scenarios.Options{})
		require.Equal(t, names, reached)
		require.Equal(t, outcome.Pass, out.Verdict, "%s %v", out.Reason, out.Findings())
	}
}

func answersPing(p *guest.Process, host string) bool {
	conn, err := p.Dial("tcp", host+":6379", time.Second)
	if err != nil {
		return false
	}
	defer conn.Close()
	fmt.Fprintln(conn, "ping")
	reply, _ := bufio.NewReader(conn).ReadString('\n')
	return reply == "+PONG\r\n"
}
