package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// serverThat returns a scenario file whose one server runs a script, and then stays up.
func serverThat(script string) string {
	return "duration: 2s\nprobe: 'true'\nroles: [{name: db, server: true, count: 1, command: '" + script + "; exec sleep 1000'}]\n"
}

func TestAnExpectationHoldsForItsOwnFileOnly(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const expects, fails = "expects: process-fail\n", "sleep 1; echo zoobreak: fail a weakness"
	dir, zoobreak := programsIn(t, map[string]string{
		"known.yaml": expects + serverThat(fails), "strict.yaml": serverThat(fails),
		"fixed.yaml": expects + serverThat("true"), "clean.yaml": serverThat("true"),
	})
	for _, c := range []struct {
		files []string
		code  int
		says  string
	}{
		{[]string{"known.yaml"}, 0, ""},
		{[]string{"known.yaml", "clean.yaml"}, 0, ""},
		{[]string{"known.yaml", "strict.yaml"}, 1, "strict: process-fail is violated"},
		{[]string{"known.yaml", "fixed.yaml"}, 1, "fixed: process-fail is expected to be violated, but none of 4 runs"},
	} {
		hunt := zoobreak(append([]string{"hunt", "--seeds", "1..4", "--shrink", "0", "--result", "r.json", "--junit", "junit.xml"}, c.files...)...)
		require.Equal(t, c.code, hunt.code, "%v\n%s", c.files, hunt.out+hunt.err)
		assert.Contains(t, hunt.err, c.says)
		assert.Regexp(t, "(seeds of|Signature:) +process-fail: a weakness", hunt.out)
		assert.Equal(t, c.code, zoobreak("merge", "r.json").code, c.files)
		if junit := contentOf(t, dir, "junit.xml"); c.code == 0 {
			assert.NotRegexp(t, "<failure|<error", junit)
		} else {
			assert.Regexp(t, "<failure|<error", junit)
		}
	}
}
