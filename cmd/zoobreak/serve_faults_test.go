package main_test

import (
	"bufio"
	"net/http"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// A test in any language starts the server, reads where to ask and what to show, and asks.
func TestServeFaults(t *testing.T) {
	s := launch(t, "--dev", "--client", "127.0.0.1:0", "--faults", "--json", "--log", "none")
	line := result{out: s.connect + "\n"}.lines(t)[0]
	at, token := line["faults"].(string), line["token"].(string)
	require.True(t, strings.HasPrefix(at, "http://127.0.0.1:"), at)
	client(t, line["connect"].(string))
	r, err := http.NewRequest("GET", at+"/tree", nil)
	require.NoError(t, err)
	for shown, code := range map[string]int{"": http.StatusUnauthorized, "Bearer " + token: http.StatusOK} {
		r.Header.Set("Authorization", shown)
		answer, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		require.NoError(t, answer.Body.Close())
		require.Equal(t, code, answer.StatusCode)
	}
	require.Equal(t, 0, s.end(syscall.SIGTERM))

	other := launch(t, "--dev", "--client", "127.0.0.1:0", "--faults", "--json", "--log", "none")
	require.NotEqual(t, token, result{out: other.connect + "\n"}.lines(t)[0]["token"])
}

func TestServeFaultsAsText(t *testing.T) {
	c := exec.Command(binary, "serve", "--dev", "--client", "127.0.0.1:0", "--faults", "--log", "none")
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	t.Cleanup(func() {
		c.Process.Kill()
		c.Wait()
	})
	lines := bufio.NewScanner(out)
	for _, want := range []string{"^127.0.0.1:[0-9]+$", "^faults http://127.0.0.1:[0-9]+$", "^token [A-Z2-7]{26}$"} {
		require.True(t, lines.Scan())
		require.Regexp(t, want, lines.Text())
	}
}

// Nobody who did not ask for it can be made to fail.
func TestServeWithoutFaults(t *testing.T) {
	s := launch(t, "--dev", "--client", "127.0.0.1:0", "--json", "--log", "none")
	line := result{out: s.connect + "\n"}.lines(t)[0]
	require.NotContains(t, line, "faults")
	require.NotContains(t, line, "token")
	r := zoobreak(t, "serve", "--faults", "--data", t.TempDir(), "--client", "127.0.0.1:0")
	require.Equal(t, 64, r.code)
	require.Equal(t, "zoobreak: --faults is for development: it needs --dev\n", r.err)
}
