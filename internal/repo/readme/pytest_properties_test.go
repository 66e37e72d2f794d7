//go:build unix

package readme

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const propertiesPage = "docs/properties.md"

// reopeningWorker finishes a task, and opens it again if the variable REOPEN is set.
const reopeningWorker = `import os, time
from kazoo.client import KazooClient

def work():
    zk = KazooClient(os.environ["ZOOKEEPER"])
    zk.start()
    zk.create("/master", b"\xff", ephemeral=True)
    zk.create("/tasks/1", b"done", makepath=True)
    if os.environ.get("REOPEN"):
        zk.set("/tasks/1", b"open")
    time.sleep(999)
`

const propertiesTest = `
import pytest, worker

class TestWorker:
    @always
    def the_master_writes(self, tree):
        print("harmless")
        for before, after in tree.changes("/tasks/*"):
            master = tree.get("/master")
            assert (master.owner, master.data, tree.author.role, tree.author.instance) == (tree.author, b"\xff", "client", 1)
            assert after.stat.version == (before.stat.version + 1 if before.exists else 0)

    @pytest.mark.zoobreak(seeds=1, shrink=0, finish=False, env={"REOPEN": None})
    def test_worker(self):
        worker.work()
`

func TestThePropertiesOfThePageInPython(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, propertiesPage, "python3 -c 'import kazoo, pytest'")
	x.copyIn("cmd/zoobreak/packages/python")
	shownProperties := regexp.MustCompile("(?s)```python\n(.*?)```").FindStringSubmatch(document(t, propertiesPage))[1]
	x.write("worker.py", reopeningWorker)
	x.write("test_worker.py", shownProperties+propertiesTest)
	const pytest = " python3 -m pytest -p zoobreak.pytest_plugin --zoobreak-no-faults test_worker.py"
	out, code := x.sh("REOPEN=" + pytest)
	require.Equal(t, 0, code, out)
	for _, want := range []string{
		`"the_master_writes", `, `"there_is_a_master", `, "warning: no fault was injected",
	} {
		require.Contains(t, out, want)
	}
	require.NotContains(t, out, "declared nothing")

	out, code = x.sh("REOPEN=yes" + pytest)
	require.Equal(t, 1, code, out)
	require.Regexp(t, `(?m)^>? +assert before.text != "done"`, out)
	require.Regexp(t, `(?m)^>? +zk.set\("/tasks/1", b"open"\)\nE `, out, "the innermost frame is the call that breaks it")
	require.Equal(t, 1, strings.Count(out, "To reproduce:"), out)
	x.expect("REOPEN=yes "+toReproduce.FindStringSubmatch(out)[1], 1, `/tasks/1: "done" -> "open"`)

	x.write("checks.py", shownProperties+"\nimport zoobreak.properties\nzoobreak.properties.serve()\n")
	x.write("a.yaml", "roles: [{name: w, command: [python3, -c, 'import worker; worker.work()'], env: {REOPEN: 1}}]\nchecker: python3 checks.py\n")
	x.expect("zoobreak run --no-faults a.yaml", 1, `"a_done_task_stays_done" does not hold`)
}
