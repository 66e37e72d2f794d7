//go:build linux && (amd64 || arm64)

package verdicts

import (
	"bytes"
	"compress/flate"
	"compress/gzip"
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	hunts "github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/internal/testkit/testimage"
	"github.com/zoobreak/zoobreak/net/pcapng"
)

// Each program gets passwords in all the ways that its front end has. It prints them, sends them, and fails with them in its
// message, always after a harmless marker. So the marker, followed by a mask for each password, shows that the search has
// reached a place to which the passwords went.

var (
	// planted matches each password, such as Zq7source9Xk, also as a signature has it.
	planted = regexp.MustCompile(`Zq[7#][a-z]+|[a-z]+[9#]Xk`)
	encoded = regexp.MustCompile(`(zb1:)?[\w+/-]{24,}`)
)

var plantedVariables = []string{
	"DB_PASSWORD=Zq7variable9Xk", "DATABASE=db://app:Zq7url9Xk@db/x", "SENT=Zq7sent9Xk",
	"ZOOBREAK_SEEDS=1", "ZOOBREAK_SHRINK=0", "ZOOBREAK_NO_NEIGHBORS=1", "ZOOBREAK_WORKERS=1", "PYTHONDONTWRITEBYTECODE=1",
	"ZOOBREAK_WITHOUT=" + slowtest.DefaultModes,
}

// output has the console of a command and the files that it wrote, each also unpacked, by name.
type output map[string]string

// failIn runs a test that must fail, and returns its output, in which it has found no password.
func failIn(t *testing.T, project string, command []string, variables ...string) output {
	before := filesIn(t, project)
	c := exec.Command(command[0], command[1:]...)
	c.Dir, c.Env = project, slices.Concat(os.Environ(), plantedVariables, variables)
	console, _ := c.CombinedOutput()
	require.Equal(t, 1, c.ProcessState.ExitCode(), "%s", console)
	all := output{"console": unpacked(t, "", console)}
	for name, content := range filesIn(t, project) {
		if !bytes.Equal(before[name], content) {
			all[name] = name + "\n" + unpacked(t, name, content)
		}
	}
	for name, text := range all {
		assert.Empty(t, planted.FindString(text), name)
	}
	return all
}

func filesIn(t *testing.T, dir string) map[string][]byte {
	all := map[string][]byte{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() {
			all[name], err = os.ReadFile(filepath.Join(dir, name))
		}
		return err
	}))
	return all
}

// unpacked adds to a text the streams of a capture, the plans in one line, and whatever is in base64 or compressed.
func unpacked(t *testing.T, name string, content []byte) string {
	all := [][]byte{content, inflated(content)}
	if filepath.Base(name) == pcapng.File {
		c, err := pcapng.Decode(content)
		require.NoError(t, err)
		all = append(all, c.Streams()...)
	}
	for _, word := range encoded.FindAllString(string(content), -1) {
		if r, err := hunts.ParseLine(word); err == nil {
			all = append(all, r.JSON())
		}
		plain, _ := base64.RawURLEncoding.DecodeString(strings.NewReplacer("+", "-", "/", "_").Replace(word))
		all = append(all, plain, inflated(plain))
	}
	return string(bytes.Join(all, []byte("\n")))
}

func inflated(b []byte) []byte {
	var r io.Reader = flate.NewReader(bytes.NewReader(b))
	if z, err := gzip.NewReader(bytes.NewReader(b)); err == nil {
		r = z
	} else if z, err := zlib.NewReader(bytes.NewReader(b)); err == nil {
		r = z
	}
	plain, _ := io.ReadAll(r) // most data is not compressed
	return plain
}

// shows checks that a file with a name, or the console, has the marker after a word, and then so many masks.
func (o output) shows(t *testing.T, name, word string, masks int) {
	t.Helper()
	pattern := regexp.MustCompile(fmt.Sprintf(`%sopen-marker( \*{9,}){%d}`, word, masks))
	for file, text := range o {
		if filepath.Base(file) == name && pattern.MatchString(text) {
			return
		}
	}
	t.Errorf("no %s has %s; the console has:\n%s", name, pattern, o["console"])
}

func TestNoPasswordLeavesAGoTest(t *testing.T) {
	slowtest.EndToEnd(t)
	need(t, "and nothing else", "true")
	command := offline(build(t, "login", "./testdata/secrets/go", "go", "test", "-c"), "-password=Zq7flag9Xk", "-test.run=TestLogin")
	for _, asProcesses := range []bool{false, true} {
		t.Run(fmt.Sprint("processes=", asProcesses), func(t *testing.T) {
			o := failIn(t, t.TempDir(), command, fmt.Sprint("ZOOBREAK_PROCESSES=", asProcesses))
			o.shows(t, "console", "refused ", 5)
			o.shows(t, hunts.HistoryFile, "has ", 5)
			if asProcesses {
				o.shows(t, pcapng.File, "sent ", 5)
			}
		})
	}
}

func TestNoPasswordLeavesAGoTestThatChangesItsVariables(t *testing.T) {
	slowtest.EndToEnd(t)
	need(t, "and nothing else", "true")
	command := offline(build(t, "login", "./testdata/secrets/go", "go", "test", "-c"), "-test.run=TestVariables")
	for _, asProcesses := range []bool{false, true} {
		project := t.TempDir()
		run(t, "cp", "testdata/secrets/go/login_test.go", project)
		o := failIn(t, project, command, fmt.Sprint("ZOOBREAK_PROCESSES=", asProcesses))
		o.shows(t, "console", "refused ", 4)
		o.shows(t, hunts.HistoryFile, "has ", 4)
	}
}

func pythonProject(t *testing.T) string {
	project := t.TempDir()
	need(t, "python3-pytest and python3-kazoo", python, "-c", "import kazoo, pytest")
	run(t, "cp", "-r", "testdata/secrets/login.py", "testdata/secrets/test_login.py", filepath.Join(*libraries, "python/zoobreak"), project)
	return project
}

func TestNoPasswordLeavesTheCommand(t *testing.T) {
	slowtest.EndToEnd(t)
	project := pythonProject(t)
	program := []string{
		"--env", "DB_PASSWORD", "--env", "SENT", "--env", "API_TOKEN=Zq7written9Xk", "--",
		python, "login.py", "db://app:Zq7url9Xk@db/x", "-Ddb.password=Zq7option9Xk", "Zq7bare9Xk",
	}
	hunt := offline("zoobreak", "hunt", "--clients=1", "--junit=junit.xml")
	o := failIn(t, project, append(hunt, program...), "ZOOBREAK_SYSCALLS=calls.txt")
	o.shows(t, "console", "refused ", 6)
	o.shows(t, "junit.xml", "refused ", 6)
	o.shows(t, "calls.txt", "/tmp/", 5)
	assert.Contains(t, o["console"], "--env API_TOKEN --", "a replay takes it from the shell")

	findings, _ := filepath.Glob(filepath.Join(project, "zoobreak-out/*", hunts.PlanFile))
	require.Len(t, findings, 1)
	replayed := failIn(t, project, append(offline("zoobreak", "replay", filepath.Dir(findings[0])), program...))["console"]
	assert.NotContains(t, replayed, "not reproduced")
	assert.NotContains(t, replayed, "differs")
}

const fileWithPasswords = `roles:
  - name: app
    command: /usr/bin/python3 login.py db://app:Zq7url9Xk@db/x --password=Zq7option9Xk Zq7bare9Xk
    env: {DB_PASSWORD: Zq7file9Xk, API_TOKEN: Zq7written9Xk, SENT: null}
faults: {max: 0}
`

func TestNoPasswordLeavesAScenarioFile(t *testing.T) {
	slowtest.EndToEnd(t)
	project := pythonProject(t)
	require.NoError(t, os.WriteFile(filepath.Join(project, "s.yaml"), []byte(fileWithPasswords), 0o666))
	o := failIn(t, project, offline("zoobreak", "hunt", "s.yaml", "--plans=plans"))
	o.shows(t, "console", "refused ", 6)
	o.shows(t, pcapng.File, "sent ", 6)
}

func TestNoPasswordLeavesPytest(t *testing.T) {
	slowtest.EndToEnd(t)
	pytest := offline(python, "-m", "pytest", "-p", "zoobreak.pytest_plugin", "-p", "no:cacheprovider", "--junitxml=junit.xml", "test_login.py")
	o := failIn(t, pythonProject(t), pytest, "PYTEST_DISABLE_PLUGIN_AUTOLOAD=1")
	o.shows(t, "console", "refused ", 5)
	o.shows(t, "junit.xml", "refused ", 5)
}

func TestNoPasswordLeavesJUnit(t *testing.T) {
	slowtest.EndToEnd(t)
	source, err := os.ReadFile("testdata/secrets/Tests.java")
	require.NoError(t, err)
	project := t.TempDir()
	o := failIn(t, project, compileJava(t, project, source)("LoginTest", "-Ddb.password=Zq7option9Xk"))
	o.shows(t, "console", "refused ", 5)
}

// Only the owner gets the passwords from outside, so the payloads of the relay are kept.
var composeWithPasswords = map[string]string{
	".env":       "FROM_DOT_ENV=Zq7dotenv9Xk",
	"owner.env":  "API_TOKEN=Zq7envfile9Xk",
	"secret.txt": "Zq7secret9Xk\n",
	"s.yaml":     "{compose: {file: compose.yaml, clients: [owner, relay]}, faults: {max: 0}, duration: 4s}",
	"compose.yaml": `services:
  db: {image: redis, command: redis-server --protected-mode no --requirepass Zq7file9Xk}
  owner:
    image: redis
    env_file: owner.env
    secrets: [s]
    volumes: ["shared:/shared"]
    environment: {DB_PASSWORD: null, OTHER: "${FROM_DOT_ENV}", DATABASE: "db://app:Zq7url9Xk@db/x"}
    command: sh -c 'read s < /run/secrets/s; echo open-marker $$s $$API_TOKEN $$DB_PASSWORD $$OTHER Zq7url9Xk Zq7file9Xk > /shared/all; sleep 99'
  relay:
    image: redis
    volumes: ["shared:/shared"]
    command: >-
      sh -c 'sleep 1; read all < /shared/all; redis-cli -h db -a Zq7file9Xk set k "sent $$all"; echo zoobreak: fail refused $$all; sleep 99'
secrets: {s: {file: secret.txt}}
volumes: {shared: {}}
`,
}

func TestNoPasswordLeavesCompose(t *testing.T) {
	slowtest.EndToEnd(t)
	need(t, "and Redis", "redis-server", "--version")
	project, engine := t.TempDir(), testimage.NewEngine(t)
	engine.Tag(t, "redis", testimage.New(t, testimage.Config{WorkingDir: "/data"}, testimage.Programs(t, "sh", "sleep", "redis-server", "redis-cli")))
	for name, content := range composeWithPasswords {
		require.NoError(t, os.WriteFile(filepath.Join(project, name), []byte(content), 0o666))
	}
	o := failIn(t, project, offline("zoobreak", "hunt", "--pull=never", "s.yaml"), "PATH="+string(engine)+":"+os.Getenv("PATH"), "XDG_CACHE_HOME="+t.TempDir())
	o.shows(t, "console", "refused ", 6)
	o.shows(t, pcapng.File, "sent ", 6)
}
