package zootest_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/zootest"
)

// ask sends one inline command to Redis, and returns the value in the reply.
func ask(ctx context.Context, c net.Conn, command string) (string, error) {
	deadline, _ := ctx.Deadline()
	c.SetDeadline(deadline)
	fmt.Fprintf(c, "%s\r\n", command)
	r := bufio.NewReader(c)
	line, err := r.ReadString('\n')
	switch {
	case err != nil || line[0] == '-':
		return "", errors.Join(err, io.ErrUnexpectedEOF)
	case line[0] != '$' || line[1] == '-':
		return "", nil
	}
	line, err = r.ReadString('\n')
	return strings.TrimSpace(line), err
}

func redis(t *testing.T, fsync string) zootest.Cluster {
	realproc.Need(t)
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Skip("it needs redis-server")
	}
	command := &zootest.Command{Args: []string{"redis-server", "--protected-mode", "no", "--dir", "/simdisk", "--appendonly", "yes", "--appendfsync", fsync}}
	return zootest.Cluster{
		Servers: []zootest.Role{{Name: "redis", Count: 1, Disk: true, SyncCommitsName: true, Command: command}},
		Workload: zootest.Register[net.Conn]{
			Open: func(p *zootest.Process, host string) (net.Conn, error) {
				return p.Dial("tcp", host+":6379", time.Second)
			},
			Read: func(ctx context.Context, c net.Conn, key string) (string, error) { return ask(ctx, c, "GET "+key) },
			Write: func(ctx context.Context, c net.Conn, key, value string) error {
				_, err := ask(ctx, c, "SET "+key+" "+value)
				return err
			},
		},
	}
}

func TestACommandBesideGoClients(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	inScratchDir(t)
	t.Run("always", func(t *testing.T) { zootest.HuntCluster(t, redis(t, "always"), zootest.Seeds(10)) })
	t.Run("never", func(t *testing.T) { zootest.HuntCluster(t, redis(t, "no"), zootest.Expect("LIN-register")) })
}

func TestCommandsThatCheckThemselvesPassIfAClientReachesAServer(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	servers := redis(t, "no").Servers
	for host, want := range map[string]outcome.Verdict{"redis1": outcome.Pass, "localhost": outcome.Vacuous} {
		ping := &zootest.Command{Args: []string{"sh", "-c", "redis-cli -h " + host + " ping; exit 0"}}
		s := zootest.Cluster{Servers: servers, Clients: []zootest.Role{{Name: "client", Count: 1, Command: ping}}, Duration: time.Second}.Scenario().WithoutFaults()
		out, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{})
		require.Equal(t, want, out.Verdict, out.Reason)
	}
}

func TestACommandThatDiesAtItsStartIsASetupError(t *testing.T) {
	realproc.Need(t)
	if !netns.Enter(t) {
		return
	}
	broken := &zootest.Command{Args: []string{"sh", "-c", "echo no such option; exit 2"}}
	s := zootest.Cluster{Servers: []zootest.Role{{Name: "db", Count: 1, Command: broken}}}.Scenario()
	out, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{})
	require.Empty(t, out.Findings())
	require.Equal(t, outcome.Unknown, out.Verdict)
	require.NotNil(t, out.Setup)
	require.Equal(t, []string{"no such option"}, out.Setup.Output)
}
