//go:build unix

package readme

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var (
	menu      = regexp.MustCompile("(?s)<!-- internal/repo/readme sends these requests -->\n```sh\n(.*?)```")
	readyLine = regexp.MustCompile("(?s)```json\n(.*?)```")
	start     = regexp.MustCompile(`(?m)^    zoobreak (serve .*)$`)
)

// The requests of the page, as a shell sends them, do what they say; the server is started
// with the page's own command, and prints what the page shows.
func TestOtherLanguages(t *testing.T) {
	slowtest.Mark(t)
	page := document(t, "docs/reference/test-server.md")
	ready := serving(t, strings.Fields(start.FindStringSubmatch(page)[1]))
	shown := map[string]string{}
	require.NoError(t, json.Unmarshal([]byte(readyLine.FindStringSubmatch(page)[1]), &shown))
	for key := range shown {
		require.Contains(t, ready, key)
	}
	require.Len(t, ready, len(shown))
	var expired atomic.Bool
	noteExpiry := zk.WithEventCallback(func(ev zk.Event) { // the library's channel drops events when it is full
		if ev.State == zk.StateExpired {
			expired.Store(true)
		}
	})
	conn, _, err := zk.Connect([]string{ready["connect"]}, 30*time.Second, zk.WithLogger(quiet{}), noteExpiry)
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Create("/alive", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	require.NoError(t, err)

	requests := menu.FindStringSubmatch(page)[1]
	answers, err := sent(t, ready, conn.SessionID(), requests)
	require.NoError(t, err)
	require.Len(t, answers, strings.Count(requests, "\ncurl "), "each is answered")
	require.Equal(t, "/alive ephemeral of 1\n", answers[0]["text"])
	require.Len(t, answers[2]["sessions"], 1)
	require.Equal(t, "setData", answers[4]["op"])
	require.EqualValues(t, 2, answers[5]["id"])
	require.Len(t, answers[6]["faults"], 2)
	require.Equal(t, false, answers[7]["fired"])
	require.Equal(t, "2s", answers[9]["for"])
	require.Eventually(t, expired.Load, time.Minute, 10*time.Millisecond, "the client learns that its session has expired")
	answers, err = sent(t, ready, 0, `curl -H "Authorization: Bearer $TOKEN" "$FAULTS/tree"`)
	require.NoError(t, err)
	require.Equal(t, "", answers[0]["text"], "the session has expired")
	_, err = sent(t, ready, 0, `curl -H "Authorization: Bearer $TOKEN" "$FAULTS/nothing"`)
	require.Error(t, err, "a request that is refused is found")
}

type quiet struct{}

func (quiet) Printf(string, ...any) {}

// serving starts a server, and returns what it prints.
func serving(t *testing.T, args []string) map[string]string {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute) // this ends every wait for the server
	t.Cleanup(cancel)
	c := exec.CommandContext(ctx, zoobreak, args...)
	c.Stderr = os.Stderr
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	t.Cleanup(func() {
		c.Process.Signal(os.Interrupt)
		c.Wait()
	})
	line, err := bufio.NewReader(out).ReadBytes('\n')
	require.NoError(t, err)
	ready := map[string]string{}
	require.NoError(t, json.Unmarshal(line, &ready))
	return ready
}

// sent has a shell run requests, and returns the answers.
func sent(t *testing.T, ready map[string]string, session int64, requests string) (answers []map[string]any, err error) {
	t.Helper()
	c := exec.Command("sh", "-eu", "-c", `curl() { "$SELF" "$@"; }`+"\n"+requests)
	c.Env = append(os.Environ(), asCurl+"=1", "SELF="+os.Args[0], "FAULTS="+ready["faults"], "TOKEN="+ready["token"], fmt.Sprintf("SESSION=%d", session))
	var out bytes.Buffer
	c.Stdout, c.Stderr = &out, os.Stderr
	if err := c.Run(); err != nil {
		return nil, fmt.Errorf("%w: %s", err, &out)
	}
	for d := json.NewDecoder(&out); ; {
		a := map[string]any{}
		if err := d.Decode(&a); err == io.EOF {
			return answers, nil
		} else if err != nil {
			return answers, err
		}
		answers = append(answers, a)
	}
}
