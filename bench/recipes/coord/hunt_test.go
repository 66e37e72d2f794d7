package coord

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/zootest"
)

// hunt runs a program with a connected client. The variable MISTAKE switches a mistake on. SUBTEST gives the test
// another name, and so other plans. SESSION is the timeout that clients ask for.
func hunt(t *testing.T, program func(*zootest.Process, *Client), options ...zootest.Option) {
	if text := os.Getenv("SESSION"); text != "" {
		timeout, err := time.ParseDuration(text)
		require.NoError(t, err, "SESSION")
		sessionTimeout = timeout
	}
	var mistake Mistake
	if name := os.Getenv("MISTAKE"); name != "" {
		i := slices.IndexFunc(Mistakes, func(m Mistake) bool { return m.Name == name })
		require.GreaterOrEqual(t, i, 0, "MISTAKE: there is no %q; see mistakes.go", name)
		mistake = Mistakes[i]
	} else {
		options = append(options, zootest.Seeds(2)) // for make test
	}
	test := func(t *testing.T) {
		zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
			c, err := Connect(p.Servers(), fmt.Sprint("c", p.Index()), p.Dial, p, mistake)
			for err != nil { // DNS can fail too
				time.Sleep(retryPause)
				c, err = Connect(p.Servers(), fmt.Sprint("c", p.Index()), p.Dial, p, mistake)
			}
			defer c.Close()
			program(p, c)
		}, options...)
	}
	if name := os.Getenv("SUBTEST"); name != "" {
		t.Run(name, test)
	} else {
		test(t)
	}
}
