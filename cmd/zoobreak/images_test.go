package main_test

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
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

// imageProject is a directory in which zoobreak has its own cache, a stand-in for Docker, and no registry.
type imageProject struct {
	t          *testing.T
	dir, cache string
	ti.Engine
}

func newImageProject(t *testing.T, files map[string]string) *imageProject {
	dir, _ := programsIn(t, files)
	return &imageProject{t, dir, t.TempDir(), ti.NewEngine(t)}
}

// expect returns both kinds of output.
func (p *imageProject) expect(code int, args ...string) string {
	p.t.Helper()
	c := exec.Command(binary, append([]string{args[0], "--pull=never"}, args[1:]...)...)
	c.Dir, c.Env = p.dir, slowtest.Env(p.t, "PATH="+string(p.Engine)+":/usr/bin:/bin", "XDG_CACHE_HOME="+p.cache, "CLASSPATH=of-this-machine")
	r := run(p.t, c)
	require.Equal(p.t, code, r.code, r.err+r.out)
	return r.err + r.out
}

const containerHabits = `echo "process $$ of $(id -u) in $PWD: $1 $FROM_IMAGE $FROM_ROLE $HOSTNAME$CLASSPATH."
echo "setuid: $(as-root -u) $(setpriv --nnp as-root -u)."
for outside in "$REAL" "/..$REAL" /link "/proc/1/root$REAL" "$REAL/habits.sh"; do [ ! -e "$outside" ] || exit 1; done
echo changed >> /mounted/data; echo mounted: $(cat /mounted/data).
cp /bin/cat /work/copy; /work/copy /proc/self/maps; cat /proc/self/maps
`

func TestARoleRunsInItsImage(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{"habits.sh": containerHabits, "data": "real\n", "app.yaml": `roles:
  - {name: app, image: ./app.tar, command: argument, env: [FROM_ROLE=role], volumes: [".:/mounted"], finish: true}
  - {name: idle, image: bare, server: true}
image: bare
probe: sleep 1 && [ -e habits.sh ]
`})
	asRoot := ti.Programs(t, "id")[0]
	asRoot.Name, asRoot.Mode = "/bin/as-root", 0o4755
	config := ti.Config{
		Entrypoint: []string{"sh", "/mounted/habits.sh"}, Cmd: []string{"default"}, User: "app", WorkingDir: "/work", Volumes: map[string]struct{}{p.dir: {}},
		Env: []string{"FROM_IMAGE=image", "FROM_ROLE=image", "REAL=" + p.dir, "CLASSPATH"},
	}
	own := ti.Layer{ti.File("/etc/passwd", "app:x:70:70::/:/bin/sh\n"), ti.Symlink("/link", p.dir), ti.Symlink(p.dir, p.dir), asRoot}
	ti.Save(t, p.dir+"/app.tar", ti.New(t, config, ti.Programs(t, "sh", "id", "cat", "cp", "setpriv"), own))
	p.Tag(t, "bare", ti.New(t, ti.Config{Cmd: []string{"sleep", "1000"}}, ti.Programs(t, "sleep")))

	out := p.expect(0, "run", "--no-faults", "app.yaml")
	for _, want := range []string{"process 1 of 70 in /work: argument image role app1.", "setuid: 0 70.", "mounted: real changed.", " 1 /bin/cat\n", " 1 /lib64/ld-linux"} {
		assert.Contains(t, out, want)
	}
	p.cache = filepath.Join(t.TempDir(), "a cache with a much longer path")
	assert.Equal(t, out, p.expect(0, "run", "--no-faults", "app.yaml"), "neither the cache nor the first run's writes matter")
}

// lockedService is healthy once it has its lock. After a crash the lock is stale, unless it was in memory.
const lockedService = `services:
  node0:
    image: tools
    hostname: first
    command: sh -c 'sleep 2; mkdir /tmp/lock && mkdir /dev/shm/up; exec sleep 1000'
    healthcheck: {test: "echo it has no lock; test -d /dev/shm/up"}
    # tmpfs: /tmp
    networks: {default: {aliases: [store]}}
    mem_limit: 1g
  migrate:
    image: tools
    command: getent hosts store first node0
    depends_on: {node0: {condition: service_healthy}}
  seed:
    image: tools
    command: sleep 1
    depends_on: {migrate: {condition: service_completed_successfully}}
`

func TestABareComposeFileIsCheckedForRecovery(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{
		"compose.yaml": lockedService, "fixed.yaml": strings.Replace(lockedService, "# ", "", 1),
		"missing.yaml": strings.Replace(lockedService, `"echo it has no lock; test -d /dev/shm/up"`, "[CMD, curl]", 1),
		"hangs.yaml":   strings.Replace(lockedService, "test -d /dev/shm/up", "sleep 1000", 1),
	})
	tools := ti.Programs(t, "sh", "sleep", "mkdir", "getent")
	p.Tag(t, "tools", ti.New(t, ti.Config{}, tools, ti.Layer{ti.Dir("tmp")}))

	out := p.expect(0, "run", "--no-faults", "compose.yaml")
	assert.Len(t, regexp.MustCompile(`(?m)^ +2\.\d+s +migrate +10\.0\.0\.1 `).FindAllString(out, -1), 3, out)
	assert.Contains(t, out, "the service has finished")

	out = p.expect(1, "hunt", "compose.yaml", "-v", "--workers=1", "--shrink=0")
	for _, want := range []string{"role node (servers): node0", "no effect here: mem_limit", "kind: set", "the health check of node0 ends with exit code 1: it has no lock"} {
		assert.Contains(t, out, want)
	}
	assert.NotContains(t, p.expect(1, "replay", onlyFinding(t, p.dir), "--", "compose.yaml"), "differs")
	p.Tag(t, "tools", ti.New(t, ti.Config{}, tools, ti.Layer{ti.Dir("tmp"), ti.Dir("new")}))
	assert.Contains(t, p.expect(1, "replay", onlyFinding(t, p.dir), "--", "compose.yaml"), "the image tools differs")

	assert.Contains(t, p.expect(0, "hunt", "fixed.yaml", "--workers=1", "--seeds=1..10"), "\nChecked: ")
	assert.Contains(t, p.expect(64, "run", "missing.yaml"), "curl cannot be executed")
	assert.Contains(t, p.expect(64, "run", "hangs.yaml"), "the health check of node0")
}

func TestAJVMBehindAnEntrypointGetsAnArchive(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	jar, err := os.ReadFile("/usr/share/java/zookeeper.jar")
	if _, noJava := os.Stat("/usr/bin/java"); err != nil || noJava != nil {
		t.Skip("it needs Debian's Java and ZooKeeper")
	}
	p := newImageProject(t, map[string]string{"java.yaml": `roles: [{name: app, server: true, image: app, volumes: ["/usr:/usr", "/etc:/etc"]}]`})
	const script = "#!/bin/sh\njava -Xlog:class+load -cp /app.jar org.apache.zookeeper.Version | grep zookeeper; exec sleep 1000\n"
	files := ti.Layer{ti.File("entry", script), ti.File("app.jar", string(jar)), ti.Symlink("bin", "usr/bin"), ti.Symlink("lib", "usr/lib"), ti.Symlink("lib64", "usr/lib64")}
	p.Tag(t, "app", ti.New(t, ti.Config{Entrypoint: []string{"/entry"}}, files))
	assert.Contains(t, p.expect(0, "run", "--no-faults", "java.yaml"), "org.apache.zookeeper.Version source: shared objects file")
}

func TestMistakesAboutImagesNameTheirPlace(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{"compose.yaml": "services: {a1: {image: app}, b: {image: app, depends_on: [a1]}}"})
	p.Tag(t, "app", ti.New(t, ti.Config{Cmd: []string{"/app"}}, ti.Layer{ti.File("app", "")}))
	for text, want := range map[string]string{
		"roles: [{name: a, image: other}]":                        "roles[0].image: the image other: it is neither in the cache nor",
		"roles: [{name: a, image: app, command: ls}]":             "ls is not in the PATH of the image app",
		"roles: [{name: a, image: app, user: db}]":                `roles[0].user: the image app has no user "db"`,
		"roles: [{name: a, image: app, volumes: ['./x:/x']}]":     "roles[0].volumes: stat ",
		"compose: compose.yaml\nroles: [{name: a1, ready: 80}]":   "line 2, roles[0].name: \"a1\" has no command or image, and is not among the roles of the Compose file: a, b",
		"compose: {file: compose.yaml, clients: [c]}":             `clients has "c", which is not among the services: a1, b`,
		"compose: compose.yaml\nworkload: {kind: set, driver: x}": `line 2, workload: say which servers it calls: add a line such as "role: a" to it`,
		"services: {a: {image: app, command: ls}}":                "bad.yaml: services.a, its entrypoint or command: ls is not in the PATH",
	} {
		require.NoError(t, os.WriteFile(p.dir+"/bad.yaml", []byte(text), 0o666))
		assert.Contains(t, p.expect(64, "run", "bad.yaml"), want)
	}
}
