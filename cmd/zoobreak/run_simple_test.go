package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRunShowsTheOutputOfASimpleRunThatFails(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"a.py": `print("hello", flush=True); raise SystemExit(1)`})
	r := zoobreak("run", "--output", "--clients=1", "--", "/usr/bin/python3", "a.py")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "that of the pattern simple")
	require.Equal(t, 1, strings.Count(r.out+r.err, "s  client A  hello"), r.out+r.err)
}
