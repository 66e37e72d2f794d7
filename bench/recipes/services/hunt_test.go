package services

import (
	"cmp"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
	"github.com/zoobreak/zoobreak/zootest"
)

const (
	instances = 3
	port      = ":8080"
)

// hunt runs three instances of a service, and one process that uses them. MISTAKE, SUBTEST and SESSION are as in package coord,
// but MISTAKE can have several names, with blanks between them.
func hunt(t *testing.T, serve func(*zootest.Process, Config) error, use func(*user), options ...zootest.Option) {
	session, err := time.ParseDuration(cmp.Or(os.Getenv("SESSION"), "4s"))
	require.NoError(t, err, "SESSION")
	var mistakes []coord.Mistake
	for name := range strings.FieldsSeq(os.Getenv("MISTAKE")) {
		i := slices.IndexFunc(Mistakes, func(m coord.Mistake) bool { return m.Name == name })
		require.GreaterOrEqual(t, i, 0, "MISTAKE: there is no %q; see mistakes.go", name)
		mistakes = append(mistakes, Mistakes[i])
	}
	if len(mistakes) == 0 {
		options = append(options, zootest.Seeds(2)) // for make test
	}
	test := func(t *testing.T) {
		zootest.Hunt(t, zootest.World{Clients: instances + 1}, func(p *zootest.Process) {
			if p.Index() > instances {
				client := &http.Client{Transport: &http.Transport{DialContext: p.DialContext}, Timeout: time.Second}
				defer client.CloseIdleConnections()
				use(&user{p: p, client: client})
				return
			}
			listener, err := p.Listen("tcp", port)
			require.NoError(t, err)
			require.NoError(t, serve(p, Config{
				ID: fmt.Sprint("i", p.Index()), Servers: p.Servers(), SessionTimeout: session, RetryPause: 100 * time.Millisecond,
				Dial: p.Dial, Listener: listener, Log: p, Mistakes: mistakes,
			}))
		}, options...)
	}
	if name := os.Getenv("SUBTEST"); name != "" {
		t.Run(name, test)
	} else {
		test(t)
	}
}

// user calls a service as through a load balancer.
type user struct {
	p      *zootest.Process
	client *http.Client
}

// post tries one instance after the other until one succeeds, and reports whether one did before the run ended.
func (u *user) post(first int, path string) bool {
	for i := first; u.p.Running(); i++ {
		reply, err := u.client.Post("http://"+u.p.Hosts()[i%instances]+port+path, "", nil)
		if err == nil {
			reply.Body.Close()
			if reply.StatusCode == http.StatusOK {
				return true
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	return false
}
