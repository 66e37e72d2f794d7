//go:build unix

package readme

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var (
	runBlock     = regexp.MustCompile("(?s)<!-- internal/repo/readme runs this block -->\n```\\w+\n(.*?)```")
	shownCommand = regexp.MustCompile(`(?m)^    (zoobreak (?:hunt|replay) .*)$`)
)

// scripts/newest.sh runs the README's examples with other releases by these variables.
const (
	pathEnv     = "README_TESTS_PATH" // the directories of programs, in place of the system's
	versionsEnv = "ARTIFACT_VERSIONS" // for a POM, as in "junit-jupiter=6.1.3 maven-surefire-plugin=3.7.0"
)

// tutorial is a directory in which a page's commands are run, with the system's programs and without Go.
type tutorial struct {
	t                *testing.T
	dir              string
	blocks, commands []string
	env              []string // beside PATH
	tools            []string // directories that precede the system's programs
}

// openTutorial skips the test unless the command that checks for the page's programs succeeds.
func openTutorial(t *testing.T, page, check string) *tutorial {
	realproc.Need(t)
	x := &tutorial{t: t, dir: t.TempDir()}
	if out, code := x.sh(check); code != 0 {
		t.Skipf("it needs this command to succeed: %s\n%s", check, out)
	}
	for _, m := range runBlock.FindAllStringSubmatch(document(t, page), -1) {
		x.blocks = append(x.blocks, m[1])
	}
	for _, m := range shownCommand.FindAllStringSubmatch(document(t, page), -1) {
		x.commands = append(x.commands, m[1])
	}
	return x
}

func (x *tutorial) write(name, content string) {
	require.NoError(x.t, os.WriteFile(filepath.Join(x.dir, name), []byte(content), 0o666))
}

func (x *tutorial) sh(line string) (out string, code int) {
	c := exec.Command("sh", "-c", line)
	path := slices.Concat([]string{filepath.Dir(zoobreak)}, x.tools, []string{cmp.Or(os.Getenv(pathEnv), "/usr/bin:/bin")})
	c.Dir, c.Env = x.dir, append(slowtest.Env(x.t, "PATH="+strings.Join(path, ":")), x.env...)
	b, _ := c.CombinedOutput() // the code says how it ended
	return string(b), c.ProcessState.ExitCode()
}

func (x *tutorial) expect(line string, code int, text string) {
	x.t.Helper()
	out, got := x.sh(line)
	require.Equal(x.t, code, got, "%s\n%s", line, out)
	require.Contains(x.t, out, text)
}

func TestFromAProgramToAFinding(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	const page = "docs/programs.md"
	x := openTutorial(t, page, "python3 -c 'import kazoo'")
	replay := commandOf(t, page, "zoobreak replay")
	finding := strings.Fields(replay)[2]
	x.write("worker.py", x.blocks[0])
	x.expect(commandOf(t, page, "zoobreak run"), 0, "registered /services/1")
	x.expect(commandOf(t, page, "zoobreak hunt"), 1, "replayed 1 of 1")
	x.expect(replay, 1, "rule registered-once")
	x.expect("zoobreak plans zoobreak-plans --add "+finding, 0, "kept ")
	const plans = "zoobreak plans zoobreak-plans -- python3 worker.py"
	x.expect(strings.Replace(plans, " plans", " plans --refresh", 1), 1, "its neighbors fail ")
	stop := strings.Replace(commandOf(t, "docs/debugging.md", "zoobreak replay"), "FINDING", finding+" --out stopped", 1)
	out, _ := x.sh(stop)
	x.expect("find stopped -name stacks.txt", 0, "stacks.txt")
	require.Contains(t, out, "stopped")

	x.write("worker.py", x.blocks[0]+x.blocks[1])
	x.expect(strings.Replace(replay, " replay", " replay --no-neighbors", 1), 0, "not reproduced")
	x.expect(plans, 0, " before, and 0 of ")
	x.expect(strings.Replace(commandOf(t, keepingPage, "zoobreak hunt"), "zoobreak-plans", "no-plans --seeds 6", 1), 0, "\nChecked: ")
}

func TestASystemOfPrograms(t *testing.T) {
	slowtest.LongOnly(t, "it hunts twice with no setting")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page = "docs/systems.md"
	x := openTutorial(t, page, "redis-server --version")
	x.write("redis.yaml", redisFile(t))
	x.expect(commandOf(t, page, "zoobreak run"), 0, "Ready to accept connections")
	x.expect(x.commands[0], 1, "SET-lost")
	x.expect(x.commands[1], 1, "\nreproduced:")
	if _, code := x.sh("which tshark"); code == 0 {
		x.expect(strings.Replace(commandOf(t, "docs/reports.md", "tshark"), "FINDING", "zoobreak-out/redis-set-lost-*", 1), 0, "redis1")
	}

	fix := regexp.MustCompile("With `(--.*)` it passes").FindStringSubmatch(document(t, page))[1]
	x.write("redis.yaml", strings.Replace(redisFile(t), "--appendonly yes", "--appendonly yes "+fix, 1))
	x.expect(x.commands[1], 0, "not reproduced")
	x.expect(x.commands[0], 0, "\nChecked: ")
}

func TestASystemWithItsOwnClients(t *testing.T) {
	slowtest.LongOnly(t, "its clients start three programs for each call")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, "docs/systems.md", "redis-server --version")
	x.write("counter.yaml", x.blocks[1])
	x.expect(x.commands[2]+" --shrink 0", 1, "the counter went from")
}
