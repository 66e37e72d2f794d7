package readme

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// job is what the files in docs/ci say of one.
type job struct {
	Env   map[string]string
	Steps []struct {
		Name string
		Run  string
		Uses string
		ID   string
		If   string
		Env  map[string]string
		With map[string]any
	}
	Variables map[string]string // of GitLab, as is
	Before    []string          `yaml:"before_script"`
	Script    []string
}

// cloneStep names the step that fetches zoobreak's source.
const cloneStep = "Clone zoobreak"

func jobsOf(t *testing.T, file string) map[string]job {
	t.Helper()
	var github struct{ Jobs map[string]job }
	require.NoError(t, yaml.Unmarshal([]byte(document(t, "docs/ci/"+file)), &github), file)
	if github.Jobs != nil {
		return github.Jobs
	}
	var gitlab map[string]job
	require.NoError(t, yaml.Unmarshal([]byte(document(t, "docs/ci/"+file)), &gitlab), file)
	return gitlab
}

// step runs the commands of a job as a build server does, in a checkout.
func (j job) step(t *testing.T, checkout, tmp string, env ...string) (string, error) {
	t.Helper()
	lines, own := j.Script, map[string]string{}
	maps.Copy(own, j.Env)
	require.NotContains(t, fmt.Sprint(j.Env), "runner.", "GitHub knows the runner in steps only")
	for _, s := range j.Steps {
		if s.Run != "" && s.Name != cloneStep { // the module points at this repository instead
			lines = append(lines, s.Run)
			maps.Copy(own, s.Env)
		}
	}
	require.NotEmpty(t, lines)
	script := strings.Join(lines, "\n")
	if !slowtest.Long() { // go tool ignores the compiler flags in GOFLAGS, so it would compile the same tool again
		script = strings.ReplaceAll(script, "go tool zoobreak", "go run tool")
	}
	c := exec.Command("bash", "-e", "-c", script)
	c.Dir = checkout
	c.Env = append(moduleEnv(t), "GITHUB_ACTIONS=true", "GITHUB_WORKSPACE="+checkout, "GITHUB_STEP_SUMMARY="+filepath.Join(tmp, "summary.md"))
	for name, value := range own {
		c.Env = append(c.Env, name+"="+strings.ReplaceAll(value, "${{ runner.temp }}", tmp))
	}
	if os.Getenv("LONG_TESTS") == "" {
		c.Env = append(c.Env, "ZOOBREAK_TIER=A") // tier B compiles everything again
	}
	c.Env = append(c.Env, env...)
	out, err := c.CombinedOutput()
	return string(out), err
}

// careless is a test in which two clients write without any lock, so that every run fails.
const careless = `package careless

import (
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
)

func TestCareless(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 2, Duration: 3 * time.Second}, func(p *zootest.Process) {
		for p.Running() {
			p.Acquired(0)
			n := p.Counter("db").Read()
			time.Sleep(100 * time.Millisecond)
			p.Counter("db").Write(n + 1)
			p.Released()
		}
	})
}
`

// checkout is a module with that test, in a package below its root, and zoobreak as a tool.
func checkout(t *testing.T) (dir string) {
	t.Helper()
	dir = moduleOf(t, "package mylock\n")
	require.NoError(t, os.Remove(filepath.Join(dir, "lock_test.go")))
	require.NoError(t, os.Mkdir(filepath.Join(dir, "careless"), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "careless", "careless_test.go"), []byte(careless), 0o666))
	here, err := filepath.Abs(root)
	require.NoError(t, err)
	mod := strings.Replace(document(t, "go.mod"), "module github.com/zoobreak/zoobreak", "module example.org/mylock", 1) // as go mod tidy leaves it
	mod += "\nrequire github.com/zoobreak/zoobreak v0.0.0\n\nreplace github.com/zoobreak/zoobreak => " + here + "\n\ntool github.com/zoobreak/zoobreak/cmd/zoobreak\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte(mod), 0o666))
	return dir
}

// On a pull request a failure is an annotation, a summary, a report and a plan.
func TestThePullRequestWorkflow(t *testing.T) {
	parallelWithShortSeedsInCI(t)
	long(t)
	dir, tmp := checkout(t), t.TempDir()
	out, err := jobsOf(t, "github-pull-request.yml")["test"].step(t, dir, tmp)
	require.Error(t, err, out)
	require.Regexp(t, `(?m)^ *::error file=careless/careless_test\.go,line=16,title=Lost update under a lock%2C rule ME-effect`, out)
	for _, pattern := range []string{tmp + "/summary.md", tmp + "/zoobreak/*/report.html", dir + "/careless/testdata/zoobreak/*.json"} {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.Len(t, files, 1, pattern)
	}
}

// At night two machines find the same; put together that is one plan, and it fails.
func TestTheNightlyWorkflow(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it builds and hunts in three checkouts")
	jobs := jobsOf(t, "github-nightly.yml")
	merged := checkout(t)
	for range 2 {
		dir := checkout(t)
		out, err := jobs["hunt"].step(t, dir, t.TempDir(), "ZOOBREAK_FOR=1s")
		require.Error(t, err, out)
		copied, err := exec.Command("cp", "-r", filepath.Join(dir, "careless", "testdata"), filepath.Join(merged, "careless")).CombinedOutput()
		require.NoError(t, err, string(copied))
	}
	out, err := jobs["merge"].step(t, merged, t.TempDir())
	require.Error(t, err)
	require.Regexp(t, `(?m)^fails +example\.org/mylock/careless +TestCareless-\w+\.json +ME-effect`, out)
	require.Contains(t, out, "1 plan: 1 fail")
}

// Shards of a hunt for a time are a verdict only when all are there.
func TestTheMatrixWorkflow(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it hunts in four shards")
	jobs, dir := jobsOf(t, "github-matrix.yml"), checkout(t)
	for _, shard := range []string{"1", "2", "3", "4"} {
		out, err := jobs["hunt"].step(t, dir, t.TempDir(), "SHARD="+shard, "HUNT=servers-calm --for 1s")
		require.NoError(t, err, out)
	}
	out, err := jobs["merge"].step(t, dir, t.TempDir())
	require.NoError(t, err, out)
	require.Contains(t, out, " from 4 files")
	require.NoError(t, os.Remove(filepath.Join(dir, "shards", "3.json")))
	out, err = jobs["merge"].step(t, dir, t.TempDir())
	require.Error(t, err)
	require.Contains(t, out, "there is no result of shard 3/4")
}

// GitLab gets the output of go test through gotestsum, which is not fetched here.
func TestTheGitLabJob(t *testing.T) {
	parallelWithShortSeedsInCI(t)
	long(t)
	j := jobsOf(t, "gitlab.yml")["coordination"]
	require.Len(t, j.Script, 1)
	rest, found := strings.CutPrefix(j.Script[0], "go run gotest.tools/gotestsum@v1.13.0 --junitfile report.xml --raw-command -- ")
	require.True(t, found, j.Script[0])
	j.Script[0] = rest
	dir := checkout(t)
	out, err := j.step(t, dir, t.TempDir(), "ZOOBREAK_OUT="+filepath.Join(dir, "zoobreak-out"))
	require.Error(t, err)
	require.Contains(t, out, `"Key":"zoobreak.signature","Value":"ME-effect`)
	require.Contains(t, out, "zb1:")
}

// A job that starts with an empty cache makes each class-data archive again. A pull request reads only its own cache and that
// of the default branch, and actions/cache saves nothing after a failure.
func TestTheWorkflowsKeepTheCache(t *testing.T) {
	t.Parallel()
	const archives = "~/.cache/zoobreak/*"
	for _, c := range []struct{ file, job, kept string }{
		{"github-pull-request.yml", "test", archives}, {"github-program-pull-request.yml", "test", archives},
		{"github-nightly.yml", "hunt", archives}, {"github-program-nightly.yml", "hunt", archives}, {"github-matrix.yml", "hunt", archives},
		{"github-junit-pytest.yml", "junit", archives}, {"github-junit-pytest.yml", "pytest", "~/.cache/go-build"},
	} {
		var workflow struct{ On map[string]any }
		require.NoError(t, yaml.Unmarshal([]byte(document(t, "docs/ci/"+c.file)), &workflow))
		require.True(t, workflow.On["push"] != nil || workflow.On["schedule"] != nil, "%s never runs on the default branch", c.file)

		steps := jobsOf(t, c.file)[c.job].Steps
		restore, save := steps[0], steps[len(steps)-1]
		for i := 0; steps[i].Run == ""; i++ {
			if strings.HasPrefix(steps[i].Uses, "actions/cache/restore@") {
				restore = steps[i]
			}
		}
		require.Contains(t, restore.With["path"], c.kept, c)
		require.Contains(t, save.Uses, "actions/cache/save@", c)
		require.Equal(t, "always()", save.If, c)
		key := "${{ steps." + restore.ID + ".outputs.cache-primary-key }}"
		require.Equal(t, map[string]any{"path": restore.With["path"], "key": key}, save.With, c)
	}
}

// The module is not published, so go tool finds zoobreak only in a clone.
func TestTheGoWorkflowsCloneZoobreak(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"github-pull-request.yml", "github-nightly.yml", "github-matrix.yml"} {
		require.Contains(t, document(t, "docs/ci/"+file), "\n  CLONE: ${{ vars.ZOOBREAK_CLONE_URL }}\n", file)
		for name, j := range jobsOf(t, file) {
			var commands []string
			for _, s := range j.Steps {
				if s.Run != "" {
					commands = append(commands, s.Run)
				}
			}
			require.Equal(t, `git clone "$CLONE" ../zoobreak`, commands[0], "%s: %s", file, name)
		}
	}
	before := strings.Join(jobsOf(t, "gitlab.yml")["coordination"].Before, "\n")
	require.Regexp(t, `git clone \S+ /tmp/zoobreak\ngo mod edit -replace=\S+=/tmp/zoobreak$`, before)
}
