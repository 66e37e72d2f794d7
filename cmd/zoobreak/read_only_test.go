package main_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

// triesChanges prints the numbers of the commands that succeed. The first five change the read-only mount.
const triesChanges = `n=0
try() { n=$((n + 1)); if (eval "$1"); then worked="$worked $n"; fi; }
ln -s /conf /tmp/in
try 'echo x >> /conf/app.conf'; try 'echo x > /conf/new'; try 'mkdir /conf/dir'; try 'echo x > /tmp/in/app.conf'; try 'test -w /conf'
try 'read line < /conf/app.conf'; try 'echo x > /conf/log'; try 'echo x > /conf/state/new'; try 'echo x > /data/new'
try 'mkdir -p /conf/state'; try 'flock /conf/app.conf sleep 0'
echo "worked:$worked."
`

func TestAReadOnlyMountForbidsChanges(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{
		"try.sh": triesChanges + "sleep 999", "fail.sh": triesChanges + "echo zoobreak: fail on purpose; sleep 999",
		"compose.yaml": "services:\n  app:\n    image: tools\n    command: sh /try.sh\n" +
			"    volumes: ['./try.sh:/try.sh:ro', './conf:/conf:ro', './conf/state:/conf/state', './conf/state:/data']\n",
		"app.yaml": "duration: 2s\nroles:\n  - name: app\n    count: 1\n    image: tools\n    command: sh /fail.sh\n" +
			"    volumes: ['./fail.sh:/fail.sh:ro', './conf:/conf:ro', './conf/state:/conf/state', './conf/state:/data']\n",
	})
	write(t, filepath.Join(p.dir, "conf", "app.conf"), "port 1\n")
	write(t, filepath.Join(p.dir, "conf", "state", "old"), "")
	require.NoError(t, os.Symlink("/tmp/log", filepath.Join(p.dir, "conf", "log")))
	p.Tag(t, "tools", ti.New(t, ti.Config{}, ti.Programs(t, "sh", "sleep", "mkdir", "ln", "flock"), ti.Layer{ti.Dir("tmp")}))

	const allowed = "worked: 6 7 8 9 10 11."
	out := p.expect(0, "run", "--no-faults", "compose.yaml")
	assert.Contains(t, out, allowed)
	assert.Contains(t, out, "Read-only file system")

	assert.Contains(t, p.expect(1, "run", "--no-faults", "app.yaml"), allowed)
	p.expect(1, "hunt", "--no-faults", "--seeds=1", "--shrink=0", "--out=found", "app.yaml")
	plans, _ := filepath.Glob(filepath.Join(p.dir, "found", "*", "plan.json"))
	require.Len(t, plans, 1)
	write(t, filepath.Join(p.dir, "old.json"), regexp.MustCompile(`"engine": ?\d+`).ReplaceAllString(contentOf(t, plans[0], ""), `"engine": 13`))
	assert.Contains(t, p.expect(1, "run", "--plan", "old.json", "app.yaml"), "worked: 1 2 3 4 5 6 7 8 9 10 11.")
}
