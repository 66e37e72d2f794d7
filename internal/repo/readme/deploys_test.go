//go:build unix

package readme

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The README's scenario file fails as the README shows, and docs/deploys.md takes it to a pass with the commands of CI.
func TestTheServiceOfTheREADME(t *testing.T) {
	slowtest.LongOnly(t, "it hunts two versions of a service with no setting")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "docs/deploys.md"
	x := openTutorial(t, page, "redis-server --version && python3 -c 'import kazoo, redis'")
	example := strings.TrimPrefix(commandOf(t, "README.md", "cd "), "cd ")
	for _, name := range []string{"billing_v1.py", "billing_v2.py", "billing_v2_fixed.py", "check.py", "service.yaml"} {
		x.write(name, document(t, example+"/"+name))
	}
	require.Equal(t, document(t, example+"/service.yaml"), blocksOf(t, "README.md", "yaml")[0])
	require.Equal(t, commandOf(t, "README.md", "zoobreak hunt"), commandOf(t, page, "zoobreak hunt"))
	hunt := commandOf(t, page, "zoobreak hunt")

	x.expect(commandOf(t, page, "zoobreak run"), 0, "PASS")
	out, code := x.sh(hunt)
	require.Equal(t, 1, code, out)
	requireShown(t, blocksOf(t, "README.md", "text")[4], out)

	// The workflow for pull requests runs the saved plans by themselves.
	const plans = "zoobreak plans zoobreak-plans -- service.yaml"
	x.expect(plans, 1, "final-check")
	x.expect(commandOf(t, page, "cp ")+" && "+hunt, 0, "1 saved plan and ")
}
