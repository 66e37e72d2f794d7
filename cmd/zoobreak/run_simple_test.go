package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestRunShowsTheOutputOfASimpleRunThatFails(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	const program = `import os, kazoo.client
kazoo.client.KazooClient(os.environ["ZOOKEEPER"]).start()
print("hello", flush=True)
raise RuntimeError`
	_, zoobreak := programsIn(t, map[string]string{"a.py": program})
	r := zoobreak("run", "--output", "--clients=1", "--", "/usr/bin/python3", "a.py")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "that of the pattern simple")
	require.Equal(t, 1, strings.Count(r.out+r.err, "s  client A  hello"), r.out+r.err)
}
