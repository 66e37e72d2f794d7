//go:build unix

package readme

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// commandOf returns the first command of a page that begins with the prefix, without its comment.
func commandOf(t *testing.T, page, prefix string) string {
	t.Helper()
	m := regexp.MustCompile(`(?m)^    (` + regexp.QuoteMeta(prefix) + `[^#\n]*)`).FindStringSubmatch(document(t, page))
	require.NotNil(t, m, "%s shows no command %q", page, prefix)
	return strings.TrimSpace(m[1])
}

// redisFile returns the scenario file of docs/systems.md, on which other pages build.
func redisFile(t *testing.T) string {
	return runBlock.FindStringSubmatch(document(t, "docs/systems.md"))[1]
}

func TestTheCommandsOfTheFaultsPage(t *testing.T) {
	slowtest.LongOnly(t, "it makes several whole runs of Redis")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "docs/faults.md"
	x := openTutorial(t, page, "redis-server --version")
	x.expect(commandOf(t, page, "zoobreak list faults"), 0, "powerloss")
	x.expect(commandOf(t, page, "zoobreak list triggers"), 0, "acquire")
	x.write("redis.yaml", redisFile(t)+x.blocks[0])
	x.expect(x.commands[0], 0, "\nChecked: ")
}

func TestTheLockFileOfTheChecksPage(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	const page = "docs/checks.md"
	x := openTutorial(t, page, "true")
	x.write("lockfile.yaml", x.blocks[0])
	x.expect(x.commands[0]+" --shrink 0", 1, "rule ME-belief")
	x.expect(commandOf(t, page, "zoobreak explain"), 0, "no two clients")
}

func TestTheCommandsOfThePlansAndReportsPages(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	x := &tutorial{t: t, dir: t.TempDir()}
	for _, prefix := range []string{"zoobreak hunt", "zoobreak replay"} {
		x.expect(commandOf(t, "docs/plans.md", prefix), 1, "rule ME-effect")
	}
	require.Equal(t, commandOf(t, "docs/plans.md", "zoobreak hunt"), commandOf(t, "docs/reports.md", "zoobreak hunt"))
	x.expect(commandOf(t, "docs/reports.md", "zoobreak analyse"), 0, "")
	x.expect("cat zoobreak-out/naive-b13-me-effect-*/report.md", 0, "What it depends on")
}

func TestTheExampleOfTheTransactionsPage(t *testing.T) {
	slowtest.LongOnly(t, "it hunts PostgreSQL twice")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, "docs/reference/transactions.md", "ls /usr/lib/postgresql/15/bin/postgres && python3 -c 'import psycopg2'")
	x.write("postgres.yaml", x.blocks[0])
	x.write("driver.py", x.blocks[1])
	x.expect(x.commands[0]+" --shrink 0", 1, "rule G2-item")

	x.write("postgres.yaml", strings.Replace(x.blocks[0], "repeatable read", "serializable", 1))
	x.expect(x.commands[0], 0, "\nChecked: ")
}

func TestTheDriverOfTheWorkloadsPage(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, "docs/data-workloads.md", "redis-server --version && python3 -c 'import redis'")
	x.write("driver.py", x.blocks[0])
	roles, _, found := strings.Cut(redisFile(t), "  redis:")
	require.True(t, found)
	x.write("redis.yaml", roles+"  driver: python3 driver.py\n  clients: 1\nduration: 2s\n")
	x.expect("zoobreak run --no-faults redis.yaml", 0, "PASS")
}

func TestTheBuiltInCallsOfEtcd(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, "docs/reference/calls.md", "which etcd")
	x.write("etcd.yaml", x.blocks[0])
	x.expect("zoobreak run --no-faults etcd.yaml", 0, "PASS")
}

func TestTheCommandsOfTheClustersPage(t *testing.T) {
	slowtest.LongOnly(t, "it hunts three members of etcd")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "examples/clusters/README.md"
	x := openTutorial(t, page, "which etcd etcdctl python3")
	x.copyExamples("clusters")
	x.dir = filepath.Join(x.dir, "examples/clusters/etcd")
	x.expect(commandOf(t, page, "zoobreak hunt")+" --shrink 0", 1, "rule LIN-register")
	x.expect(commandOf(t, page, "zoobreak replay"), 1, "rule LIN-register")
	x.expect(commandOf(t, page, "LINEARIZABLE=1")+" --seeds 1..3", 0, "\nChecked: ")
}

func TestTheHuntsOfTheRecipesPage(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	const page, few = "docs/reference/built-in-client.md", " --seeds 1..20 --shrink 0"
	x := &tutorial{t: t, dir: t.TempDir()}
	x.expect(commandOf(t, page, "zoobreak hunt 'recipe")+few, 0, "\nChecked: ")
	x.expect(commandOf(t, page, "zoobreak hunt naive-b13 ")+few, 1, "ME-effect")
	x.expect(commandOf(t, page, "zoobreak hunt naive-b13-fixed")+few, 0, "\nChecked: ")
}

func TestTheCheckOfTheHistoriesPage(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	const page = "docs/reference/histories.md"
	out, code := (&tutorial{t: t, dir: root}).sh(commandOf(t, page, "zoobreak check"))
	require.Equal(t, 1, code, out)
	first, _, _ := strings.Cut(out, "\n")
	require.Contains(t, document(t, page), "```text\n"+first+"\n")
	out, code = (&tutorial{t: t, dir: root}).sh(commandOf(t, page, "zoobreak check examples/histories/write-skew"))
	require.Equal(t, 1, code, out)
	require.Contains(t, out, "rule G2-item")
}

// Each server takes ZooKeeper's usual port, in a namespace of its own.
func TestTheServersOfTheServePage(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	backup, err := filepath.Abs(filepath.Join(root, "testdata/apache-zookeeper"))
	require.NoError(t, err)
	for name, prefix := range map[string]string{"dev": "serve --dev ", "file": "serve zoo.cfg", "import": "serve --dev --import"} {
		t.Run(name, func(t *testing.T) {
			if !netns.Enter(t) {
				return
			}
			x := &tutorial{t: t, dir: t.TempDir()}
			x.write("zoo.cfg", "clientPortAddress=127.0.0.1\nclientPort=2181\ndataDir="+x.dir+"\n")
			paths := strings.NewReplacer("zoo.cfg", filepath.Join(x.dir, "zoo.cfg"), "/backup/zookeeper", backup)
			args := strings.Fields(commandOf(t, "docs/reference/server.md", "zoobreak "+prefix))[1:]
			for i := range args {
				args[i] = paths.Replace(args[i])
			}
			require.Equal(t, "127.0.0.1:2181", serving(t, append(args, "--json", "--log", "none"))["connect"])
		})
	}
}

func TestReplayingALineOfALog(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	x := &tutorial{t: t, dir: t.TempDir()}
	out, _ := x.sh("zoobreak hunt naive-b13 --seeds 1..20 -v")
	line := regexp.MustCompile(`zb1:\S+`).FindString(out)
	require.NotEmpty(t, line, out)
	x.expect(strings.Replace(commandOf(t, "docs/ci/README.md", "zoobreak replay"), "zb1:...", line, 1), 1, "ME-effect")
}

func TestHuntingAllScenarios(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	// Coverage would compile zoobreak again.
	(&tutorial{t: t, dir: t.TempDir()}).expect(commandOf(t, "docs/design/contributing.md", "zoobreak hunt all")+" --seeds 1..20 --cover=false", 0, "\nChecked: ")
}
