//go:build unix

package readme

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheCommandsOfTheDeploysPage(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "docs/deploys.md"
	x := openTutorial(t, page, "python3 -c 'import kazoo'")
	for _, name := range []string{"counter_v1.py", "counter_v2.py", "counter_v2_wrong.py", "counter.yaml", "wrong.yaml"} {
		x.write(name, document(t, "examples/deploy/"+name))
	}
	assert.Contains(t, document(t, page), document(t, "examples/deploy/wrong.yaml"))
	x.env = append(x.env, "ZOOBREAK_WITHOUT=thorough,pauses") // the first seed is strong, and has few other runs
	once := func(command string) string { return strings.Replace(command, "hunt", "hunt --seeds 1 --workers 1", 1) }
	x.expect(once(x.commands[0]), 1, "Note: The failure needs the upgrade: the plan does not show it with either version alone.")
	x.expect(once(x.commands[1]), 0, "1 seed passed")
	x.expect(once("zoobreak hunt counter.yaml"), 0, "1 seed passed")
}
