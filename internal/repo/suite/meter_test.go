package main

import (
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTestsThatRunSideBySideShareTheirTime(t *testing.T) {
	m, now := newMeter(), time.Duration(0)
	for _, step := range []string{"run A", "pause A", "run B", "run B/sub", "pass B/sub", "cont A", "fail B"} {
		action, test, _ := strings.Cut(step, " ")
		m.take(event{Action: action, Package: "m/p", Test: test})
		now += 2 * time.Second
		m.sample("m/p", now)
	}
	m.sample("m/p", 0) // it has ended
	m.sample("m/quick", time.Millisecond)
	var out strings.Builder
	m.print(&out, module{Path: "m"}, time.Minute)
	assert.Equal(t, `
the slowest packages, in CPU s:
   14.0  p

the slowest tests, in CPU s:
    7.0  p B
    5.0  p A

CPU s: 60 in all, of which 14 were sampled in tests
`, out.String())
}

func TestTheGoCommandIsRunningThisBinary(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("it needs Linux")
	}
	here, err := os.Getwd()
	require.NoError(t, err)
	self, found := testBinariesOf(os.Getppid())[here]
	require.True(t, found)
	for before := self.cpu(); self.cpu() <= before; { // this loop must take some time
	}
	in, err := mainModule()
	require.NoError(t, err)
	assert.Equal(t, "github.com/zoobreak/zoobreak/internal/repo/suite", in.packageAt(here))
}
