package main_test

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

// makeForeign copies a saved plan as the other architecture might have saved it.
func makeForeign(t *testing.T, from, to string) {
	r, err := hunt.LoadRepro(from)
	require.NoError(t, err)
	require.Equal(t, runtime.GOARCH, engine.ArchitectureOf(r.Plan.Architecture))
	r.Plan.Architecture, r.Digest = testimage.Other, "0123456789abcdef"
	require.NoError(t, os.WriteFile(to, r.JSON(), 0o666))
}

func TestAPlanOfAnotherArchitecture(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"test.sh": innerTest, "broken": "yes"})
	program := []string{"--", "sh", "test.sh"}
	test := func(code int, flags ...string) object {
		t.Helper()
		return resultOfTest(t, zoobreak, code, slices.Concat([]string{"--seeds", "2", "--strict", "--clients", "1"}, flags, program)...)
	}
	command := func(code int, args ...string) string {
		t.Helper()
		r := zoobreak(append(args, program...)...)
		require.Equal(t, code, r.code, r.out+r.err)
		return r.out + r.err
	}
	plan, own := test(1, "--no-neighbors")["plan"].(string), filepath.Join(t.TempDir(), "own.json")
	require.NoError(t, os.Rename(filepath.Join(dir, plan), own))
	makeForeign(t, own, filepath.Join(dir, plan))

	require.Equal(t, plan, test(1)["plan"])
	replayed := command(1, "replay", plan, "--strict")
	require.Contains(t, replayed, "the plan was saved on "+testimage.Other)
	require.NotContains(t, replayed, "0123456789abcdef")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "broken"), nil, 0o666))
	for _, framework := range []string{"--framework=junit", "--framework=pytest"} {
		r := test(0, framework, "--no-neighbors")
		require.Contains(t, r["report"], plan+": foreign: it shows nothing on "+runtime.GOARCH)
		require.NotContains(t, r["headline"], "saved plan")
		require.Equal(t, "skipped", test(0, framework, "--seeds", "0", "--no-neighbors")["verdict"])
	}
	require.Contains(t, command(2, "replay", plan, "--strict"), "its neighbors failed 0 of")
	require.Contains(t, command(2, "replay", plan, "--strict", "--no-neighbors"), "foreign: ")
	require.Contains(t, command(2, "plans", "zoobreak-plans/t", "--strict", "--no-neighbors"), "0 fixed, 0 drifted, 0 unreadable, 1 foreign")
	require.NoError(t, os.Rename(own, filepath.Join(dir, "zoobreak-plans/t/own.json")))
	require.Contains(t, command(0, "plans", "zoobreak-plans/t", "--strict", "--no-neighbors"), "1 fixed, 0 drifted, 0 unreadable, 1 foreign")
}
