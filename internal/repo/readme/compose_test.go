//go:build unix

package readme

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

func TestFromAComposeFileToAFinding(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	const page = "docs/compose.md"
	x, engine := openTutorial(t, page, "redis-server --version"), testimage.NewEngine(t)
	engine.Tag(t, "redis:7", testimage.New(t, testimage.Config{WorkingDir: "/data"}, testimage.Programs(t, "redis-server", "redis-cli")))
	x.env = []string{"PATH=" + string(engine) + ":" + filepath.Dir(zoobreak) + ":/usr/bin:/bin", "XDG_CACHE_HOME=" + t.TempDir(), "ZOOBREAK_PULL=never"}
	x.write("compose.yaml", x.blocks[0])
	x.write("store.yaml", x.blocks[1])
	x.expect(commandOf(t, page, "zoobreak run"), 0, "Ready to accept connections")
	x.expect(x.commands[0], 0, "Only crashes and recovery are checked")
	x.expect(x.commands[1], 1, "SET-lost")
	replay := strings.Replace(x.commands[2], "FINDING", "store-set-lost-*", 1) // short seeds give one finding
	x.expect(replay, 1, "\nreproduced:")

	x.write("compose.yaml", strings.Replace(x.blocks[0], "everysec", "always", 1))
	out, code := x.sh(replay)
	require.Contains(t, out, "not reproduced")
	require.Zero(t, code, out)
}
