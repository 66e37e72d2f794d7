//go:build unix

package readme

import (
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheCommandsOfTheRealReplayPage(t *testing.T) {
	slowtest.LongOnly(t, "it waits for a minute in real time")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "docs/real-replay.md"
	x := withWheel(t)
	x.write("worker.py", strings.Replace(document(t, "cmd/zoobreak/testdata/real/orders.py"), `"blindly" in sys.argv`, "True", 1))
	x.expect("zoobreak hunt --clients 1 --plans kept -- python3 worker.py; mv kept/*.json plan.json", 0, "placed twice")
	x.expect(commandOf(t, page, "zoobreak replay"), 1, " of 3 runs on real processes")
	x.write("test_a.py", "import pytest\n@pytest.mark.zoobreak\ndef test_a(): pass\n")
	x.expect(inVenv+commandOf(t, page, "pytest")+" test_a.py", 0, "1 skipped")
}
