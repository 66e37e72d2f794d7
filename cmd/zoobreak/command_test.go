package main_test

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// programsIn returns a directory with files, and a function that runs zoobreak there without Go in PATH.
func programsIn(t *testing.T, files map[string]string) (dir string, zoobreak func(args ...string) result) {
	realproc.Need(t)
	dir = t.TempDir()
	for name, content := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o666))
	}
	return dir, func(args ...string) result {
		c := exec.Command(binary, args...)
		c.Dir, c.Env = dir, slowtest.Env(t, "PATH=/usr/bin:/bin", "SECRET=the-secret-value")
		return run(t, c)
	}
}

func onlyFinding(t *testing.T, dir string) string {
	plans, err := filepath.Glob(filepath.Join(dir, "zoobreak-out/*/plan.json"))
	require.NoError(t, err)
	require.Len(t, plans, 1)
	return filepath.Dir(plans[0])
}

// unlocked updates a counter without a lock.
const unlocked = `while :; do
	echo "zoobreak: acquired"; echo "zoobreak: read db"; read n
	sleep 1
	echo "zoobreak: write db $((n + 1))"; read ok; echo "zoobreak: released"
done`

func TestAProgramFromFindingToReplay(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"worker.sh": unlocked})
	r := zoobreak("hunt", "--clients", "2", "--env", "SECRET", "--junit", "junit.xml", "--", "sh", "worker.sh")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "Lost update")
	assert.Contains(t, r.out, "deterministic, replayed 1 of 1")
	assert.Regexp(t, `replay zoobreak-out/\S+ --without \S+ --clients 2 --env SECRET -- sh worker.sh`, r.out)
	findings, _ := filepath.Glob(filepath.Join(dir, "zoobreak-out/*/plan.json"))
	finding := filepath.Dir(findings[0])

	r = zoobreak("replay", finding, "--env", "SECRET", "--", "sh", "worker.sh")
	assert.Equal(t, result{r.out, "", 1}, r)
	assert.Contains(t, r.out, "\nreproduced:")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "worker.sh"), []byte("sleep 100"), 0o666))
	r = zoobreak("replay", finding, "--", "sh", "worker.sh")
	assert.Contains(t, r.err, "worker.sh differs from the file that the finding ran")
	assert.Contains(t, r.out, "not reproduced")

	require.NoError(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path) // a directory has none
		assert.NotContains(t, string(content), "the-secret-value", path)
		return err
	}))
}

func TestNoStoredCommandIsExecuted(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const file = `{"name": "mine", "roles": [{"name": "a", "command": ["echo", "zoobreak: fail it ran"]}]}`
	dir, zoobreak := programsIn(t, map[string]string{"mine.json": file})
	require.Equal(t, 1, zoobreak("hunt", "mine.json").code)
	finding := onlyFinding(t, dir)
	assert.NoFileExists(t, filepath.Join(finding, "scenario.json"))
	for _, planted := range []bool{false, true} {
		if planted {
			require.NoError(t, os.WriteFile(filepath.Join(finding, "scenario.json"), []byte(file), 0o666))
		}
		for _, command := range []string{"replay", "shrink", "analyse"} {
			r := zoobreak(command, finding)
			assert.Equal(t, 64, r.code, command)
			assert.Regexp(t, "executes no", r.err, command)
		}
	}
	require.NoError(t, os.Remove(filepath.Join(finding, "scenario.json")))
	assert.Contains(t, zoobreak("replay", finding, "--", "mine.json").out, "\nreproduced:")
}

func TestWhatAProgramDoesWrong(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, nil)
	for _, c := range []struct {
		script, want string
		code         int
	}{
		{`echo zoobreak: acquiring; echo oops >&2; exit 3`, "rule process-crash [bug]: at 0.500000s client A ends with exit code 3: oops", 1},
		{`trap '' TERM; sleep 1000`, "rule process-hang", 1},
		{`bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181; echo ruok >&3; echo zoobreak: fail $(cat <&3)'`, "declares a failure: imok", 1},
		{`echo zoobreak: aquired`, `"aquired" is no declaration`, 1},
		{`unshare -m true`, "was refused the system call unshare", 2},
		{`sleep 1000`, "VACUOUS", 2},
	} {
		r := zoobreak("run", "--clients", "1", "--", "sh", "-c", c.script)
		assert.Equal(t, c.code, r.code, c.script)
		assert.Contains(t, r.out, c.want)
	}
}

func TestWordsAfterTheDashes(t *testing.T) {
	_, zoobreak := programsIn(t, nil)
	assert.Contains(t, zoobreak("hunt", "--seeds", "1..2", "--", "servers-calm").out, "hunting servers-calm")
	for want, args := range map[string][]string{
		"no-such-program is not in PATH":    {"hunt", "--", "no-such-program"},
		"--clients goes with a program":     {"hunt", "--clients", "2", "servers"},
		"servers names a scenario":          {"hunt", "servers", "--", "true"},
		`--with: "kill" is not among`:       {"hunt", "--with", "kill", "--", "true"},
		`--clients is "0"; it must be 1 to`: {"hunt", "--clients", "0", "--", "true"},
	} {
		r := zoobreak(args...)
		assert.Equal(t, 64, r.code, args)
		assert.Contains(t, r.err, want)
	}
}

// A store of one register, in which "sync" decides whether a write survives a power loss. Its one process records the operations.
const store = `duration: 6s
faults: {kinds: [powerloss], max: 2}
roles:
  - name: store
    server: true
    disk: true
    env: {SYNC: %s}
    command: |
      while :; do
        echo "zoobreak: call main get x"; echo "zoobreak: return main ok $(cat /simdisk/x 2>/dev/null)"
        value=$(date +%%s%%N)
        echo "zoobreak: call main put x $value"
        echo $value > /simdisk/new; $SYNC; mv /simdisk/new /simdisk/x; $SYNC
        echo "zoobreak: return main ok"
        sleep 0.5
      done
probe: "true"
`

func TestASystemWithoutGo(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"lazy.yaml": fmt.Sprintf(store, "true"), "careful.yaml": fmt.Sprintf(store, "sync")})
	r := zoobreak("hunt", "--seeds", "1..20", "--shrink", "1", "lazy.yaml")
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.out, "LIN-register")
	r = zoobreak("hunt", "--seeds", "1..8", "careful.yaml")
	assert.Equal(t, 0, r.code, r.out+r.err)
}
