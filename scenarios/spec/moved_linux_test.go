package spec_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/zootest"
)

// curiousScript prints what would differ between two checkouts. The digest covers its output.
const curiousScript = `#!/bin/sh -e
echo "in $PWD as $(id -un)"; env; ls -fli --full-time; ../lib/cat /proc/self/maps
echo by either path > "$(cat ../lib/where)/new"; cat new
tool
basename /wrapped
echo "zoobreak: fail cannot read $PWD/data"
`

// checkOut writes a project and a home directory with some permissions, and becomes their user.
func checkOut(t *testing.T, folder string, perm os.FileMode, extra string) (dir string) {
	top, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	dir, home := filepath.Join(top, folder), filepath.Join(top, "home")
	cat, err := os.ReadFile("/bin/cat")
	require.NoError(t, err)
	for name, content := range map[string]string{
		dir + "/test.yaml":     "roles: [{name: app, command: ./run}]\nduration: 1s",
		dir + "/run":           curiousScript,
		dir + "/../lib/cat":    string(cat),
		dir + "/../lib/where":  dir + strings.Repeat("/", 300-len(dir)),
		dir + "/" + extra:      "",
		home + "/bin/tool":     "#!/bin/sh\necho called as $0",
		home + "/bin/basename": "#!/bin/sh\nPATH=${PATH#$HOME/bin:}; exec basename \"$@\"",
	} {
		name = filepath.Clean(name)
		require.NoError(t, os.MkdirAll(filepath.Dir(name), perm))
		require.NoError(t, os.WriteFile(name, []byte(content), perm))
		require.NoError(t, os.Chtimes(name, time.Time{}, time.Unix(1_700_000_000+int64(perm), 0)))
	}
	t.Setenv("HOME", home)
	t.Setenv("PATH", home+"/bin:/usr/bin:/bin:"+dir)
	return dir
}

func runIn(t *testing.T, dir string, engine int) *outcome.Outcome {
	return replayIn(t, dir, engine, nil)
}

func replayIn(t *testing.T, dir string, engine int, saved *recorded.Checkout) *outcome.Outcome {
	s, _, err := readShortFile(dir + "/test.yaml")
	require.NoError(t, err)
	p := s.Draw(1)
	p.Engine, p.Faults, p.Checkout = engine, nil, saved
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	require.Len(t, out.Findings(), 1)
	return out
}

func TestARunIsTheSameInAnotherCheckout(t *testing.T) {
	realproc.Need(t)
	dir := checkOut(t, "ci/p", 0o755, ".git/HEAD")
	first, former := runIn(t, dir, 8), runIn(t, dir, 7)
	dir = checkOut(t, "home/src/a much longer name", 0o700, "__pycache__/m.pyc")
	second := runIn(t, dir, 8)
	assert.Equal(t, first.Digest, second.Digest)
	assert.Equal(t, first.Findings()[0].Signature, second.Findings()[0].Signature)
	assert.NotEqual(t, former.Digest, runIn(t, dir, 7).Digest)

	var lines []string
	for _, op := range second.History.Ops {
		if op.Kind == history.Note {
			lines = append(lines, op.Name)
		}
	}
	assert.Subset(t, lines, []string{"in " + dir + " as nobody", "by either path", "called as " + os.Getenv("HOME") + "/bin/tool", "wrapped"})
	assert.Contains(t, second.Findings()[0].Message, dir+"/data")
}

func TestASavedPlanRunsTheSameInAnotherCheckout(t *testing.T) {
	realproc.Need(t)
	origin := checkOut(t, "ci/p", 0o755, ".git/HEAD")
	require.NoError(t, os.WriteFile(origin+"/../lib/where", []byte("."), 0o644))
	first := runIn(t, origin, 9)
	dir := checkOut(t, "home/src/a much longer name", 0o700, "__pycache__/m.pyc")
	require.NoError(t, os.WriteFile(dir+"/../lib/where", []byte("."), 0o644))
	t.Setenv("PATH", "/missing:"+os.Getenv("PATH"))
	second := runIn(t, dir, 9)
	assert.NotEqual(t, first.Digest, second.Digest)
	assert.Equal(t, runIn(t, dir, 8).Findings()[0].Signature, second.Findings()[0].Signature)
	assert.Contains(t, second.Findings()[0].Message, dir+"/data")
	assert.Equal(t, first.Digest, replayIn(t, dir, 9, first.History.Checkout).Digest)
}

func TestRealPathsKeepWorking(t *testing.T) {
	realproc.Need(t)
	dir := checkOut(t, "p", 0o755, "data")
	t.Setenv("HOME", "/var/log") // a volume cannot be in /tmp
	for name, content := range map[string]string{
		"run": "#!/bin/sh -e\ntest ! -L " + dir + "\n: > /var/log/shared/x\ntest -f ~/shared/x\necho done in $PWD",
		"test.yaml": "duration: 1s\nroles: [{name: app, command: ./run, volumes: [/var/log/shared], " +
			"patterns: [{match: 'done in " + dir + "', declare: fail the pattern matches}]}]",
	} {
		require.NoError(t, os.WriteFile(dir+"/"+name, []byte(content), 0o755))
	}
	for _, engine := range []int{7, 8, 9} {
		assert.Contains(t, runIn(t, dir, engine).Findings()[0].Message, "the pattern matches")
	}
}

func TestCommandsOfAGoTestRunTheSameInAnotherCheckout(t *testing.T) {
	realproc.Need(t)
	var digests []string
	var saved *recorded.Checkout
	for _, folder := range []string{"p", "src/a-longer-name"} {
		dir := checkOut(t, folder, 0o755, "data")
		t.Chdir(dir)
		command := &zootest.Command{Args: []string{"sh", "-c", `echo "zoobreak: fail in $PWD $0"; sleep 999`, dir + "/data"}}
		s := zootest.Cluster{Servers: []zootest.Role{{Name: "app", Count: 1, Command: command}}}.Scenario().WithoutFaults()
		p := s.Draw(1)
		p.Checkout = saved
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		saved = out.History.Checkout
		require.NotEmpty(t, out.Findings())
		assert.Contains(t, out.Findings()[0].Message, dir+"/data")
		digests = append(digests, out.Digest)
	}
	assert.Equal(t, digests[0], digests[1])
}

func TestMakeInAPlanOfEngine8GivesAWarning(t *testing.T) {
	realproc.Need(t)
	dir := checkOut(t, "p", 0o755, "data")
	require.NoError(t, os.WriteFile(dir+"/Makefile", []byte("all:\n\t@echo zoobreak: fail it ran\n"), 0o644))
	require.NoError(t, os.WriteFile(dir+"/test.yaml", []byte("{duration: 1s, roles: [{name: app, command: [make]}]}"), 0o644))
	assert.Empty(t, runIn(t, dir, 7).Warnings, "it shows the real times")
	assert.Empty(t, runIn(t, dir, 9).Warnings, "it shows their order")
	warnings := runIn(t, dir, 8).Warnings
	require.Len(t, warnings, 1)
	assert.EqualValues(t, "test-differs", warnings[0].Kind)
}

func TestThePlanOfARepeatWithRealTimesHasNoUnusedDirectory(t *testing.T) {
	realproc.Need(t)
	dir := checkOut(t, "p", 0o755, "data")
	t.Setenv("PATH", "/opt/unused/bin:"+os.Getenv("PATH"))
	const script = "#!/bin/sh\ncat cache >/dev/null\n[ $(stat -c %Y data) -lt 1600000000 ] || echo zoobreak: fail the data is newer\nsleep 999"
	require.NoError(t, os.WriteFile(dir+"/run", []byte(script), 0o755))
	require.NoError(t, os.WriteFile(dir+"/cache", []byte("1690000000"), 0o644))
	require.NoError(t, os.Chtimes(dir+"/cache", time.Time{}, time.Unix(1_690_000_000, 0)))
	out := runIn(t, dir, scenarios.Engine)
	require.NotEmpty(t, out.Findings())
	assert.Contains(t, string(out.Plan), `"checkout"`)
	assert.NotContains(t, string(out.Plan), "/opt/unused")
}
