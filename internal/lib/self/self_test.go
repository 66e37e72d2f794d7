package self

import (
	"runtime"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVersions(t *testing.T) {
	t.Parallel()
	const pseudo = "v0.0.0-20260102030405-0123456789ab"
	for _, c := range []struct {
		main debug.Module
		want Info
	}{
		{debug.Module{Version: "v1.2.3", Sum: "h1:x"}, Info{Version: "v1.2.3", Revision: "unknown", Published: true}},
		{debug.Module{Version: pseudo, Sum: "h1:x"}, Info{Version: pseudo, Revision: "0123456789ab", Published: true}},
		{debug.Module{Version: pseudo + "+dirty"}, Info{Version: pseudo + "+dirty", Revision: "0123456789ab"}},
		{debug.Module{Version: "v0.0.0", Replace: &debug.Module{Path: "../zoobreak"}}, Info{Version: "(devel)", Revision: "unknown"}},
	} {
		c.main.Path, c.want.Go = Module, runtime.Version()
		require.Equal(t, c.want, versionOf(&debug.BuildInfo{Main: c.main}))
	}
}

func TestWhatTheGoCommandBuilt(t *testing.T) {
	t.Parallel()
	require.Regexp(t, goBuilt, "/tmp/go-build123/b001/exe/zoobreak")
	require.Regexp(t, goBuilt, "/any/cache/0f/"+strings.Repeat("0f", 32)+"-d/zoobreak")
	require.NotRegexp(t, goBuilt, "/home/me/go-builds/bin/zoobreak")
}
