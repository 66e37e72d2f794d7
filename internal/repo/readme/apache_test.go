//go:build unix

package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const hasApache = "java -version && ls /usr/share/java/zookeeper.jar"

// copyExamples lets commands name the files of some examples as they do in a checkout.
func (x *tutorial) copyExamples(names ...string) {
	examples, err := filepath.Abs(filepath.Join(root, "examples"))
	require.NoError(x.t, err)
	for _, name := range names {
		x.expect("mkdir -p examples && cp -R '"+filepath.Join(examples, name)+"' examples", 0, "")
	}
}

func TestTheCommandsOfTheApachePage(t *testing.T) {
	slowtest.LongOnly(t, "each run starts three JVMs")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "docs/apache.md"
	x := openTutorial(t, page, hasApache+" && python3 -c 'import kazoo'")
	x.copyExamples("apache")
	out, code := x.sh(commandOf(t, page, "zoobreak hunt apache") + " --seeds 1..1 --shrink 0")
	require.Contains(t, []int{0, 1}, code, out) // a known bug may show
	require.Regexp(t, "1 (run|seed)", out)
	x.expect(commandOf(t, page, "zoobreak replay examples"), 1, "report.html")

	x.write("worker.py", runBlock.FindStringSubmatch(document(t, "docs/programs.md"))[1])
	x.expect(strings.Replace(commandOf(t, page, "zoobreak hunt --apache"), " -- ", " --shrink 0 -- ", 1), 1, "rule registered-once")
	x.expect(strings.Replace(commandOf(t, page, "zoobreak replay zoobreak-out"), "FINDING", "*-registered-once-*", 1), 1, "\nreproduced:")
}

var findingCommand = regexp.MustCompile(`(?m)^    (.*zoobreak replay .*)$`)

func TestTheEtcdBugOfTheFindingsPage(t *testing.T) {
	slowtest.LongOnly(t, "it builds etcd for tier B")
	t.Parallel()
	c := exec.Command("sh", "-c", commandOf(t, "docs/findings.md", "cd examples/etcd"))
	c.Dir, c.Env = root, append(os.Environ(), "ZOOBREAK_OUT="+t.TempDir())
	out, err := c.CombinedOutput()
	require.Error(t, err, string(out))
	require.Contains(t, string(out), "etcd-linearizable")
}

func TestTheReplaysOfTheFindingsPage(t *testing.T) {
	slowtest.LongOnly(t, "it compiles the examples of Curator, and starts JVMs, Galera and Patroni")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "docs/findings.md"
	release := os.Getenv("RELEASE_395")
	if release == "" {
		t.Skip("RELEASE_395 names no folder with ZooKeeper 3.9.5")
	}
	x := openTutorial(t, page, hasApache+" && python3 -c 'import kazoo, pymysql' && which javac patroni && ls /usr/share/java/curator-recipes.jar /usr/lib/galera")
	x.copyExamples("apache", "curator", "clusters")
	x.env = []string{"HOME=" + t.TempDir()} // for the class-data archive, without which a JVM has another timing
	commands := findingCommand.FindAllStringSubmatch(document(t, page), -1)
	require.GreaterOrEqual(t, len(commands), 3)
	for _, m := range commands {
		out, code := x.sh(strings.Replace(m[1], " DIR", " '"+release+"'", 1))
		assert.True(t, code == 1 && strings.Contains(out, "FAIL  "), "%s: exit code %d\n%s", m[1], code, out)
	}
}
