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

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestAProgramIsUpgradedFromThePreviousOne(t *testing.T) {
	const packages = "/usr/lib/python3/dist-packages/"
	if enterLibrary(t, []string{"/usr/bin/redis-server", packages + "kazoo", packages + "redis"}) == nil {
		return
	}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(example(t, "deploy"))))
	file, err := os.ReadFile(filepath.Join(dir, "service.yaml"))
	require.NoError(t, err)
	store, _, found := strings.Cut(string(file), "  - name: billing\n") // the flags take the place of this role
	require.True(t, found)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "store.yaml"), []byte(store+"check: python3 check.py\n"), 0o666))

	c := exec.Command(binary, "hunt", "--seeds", "1", "--workers", "1", "--servers", "store.yaml", "--clients", "2",
		"--previous", "python3 billing_v1.py", "--", "python3", "billing_v2.py")
	c.Dir, c.Env = dir, slowtest.Env(t, "PATH=/usr/bin:/bin", "XDG_CACHE_HOME="+t.TempDir(), "ZOOBREAK_WITHOUT=thorough,pauses")
	r := run(t, c)
	assert.Equal(t, 1, r.code, r.err)
	for _, want := range []string{"is charged 2 times", "restarts as the new version", "[previous]", "[new]", "The failure needs the upgrade:", "--previous"} {
		assert.Contains(t, r.out, want)
	}
	assert.Len(t, regexp.MustCompile(`(?m)HSETNX.*<- contains order-\d+$`).FindAllString(r.out, -1), 2, "both charges")
	finding := matches(t, filepath.Join(dir, "zoobreak-out"), "*final-check*")[0]
	page := contents(t, finding, "report.html")
	top, _, _ := strings.Cut(page, "<nav")
	assert.Regexp(t, `(?s)<h1>[^<]*order \d+ is charged 2 times.*needs the upgrade.*directory in which the test ran`, top)
	assert.NotContains(t, top, `class="here"`, "no step of that order has a line")
	assert.NotRegexp(t, `of client [AB]|Unfold|matrix`, page)
	assert.Contains(t, page, `(previous, new)`, "the diagram has the versions")
	assert.Contains(t, contents(t, filepath.Dir(finding), "index.html"), "needs the upgrade")
}

// stoppingServer keeps a format on its disk. Its arguments are its version, and what is wrong with it.
const stoppingServer = `import os, signal, socket, sys, threading, time
version, flaw = sys.argv[1:]
stop, clients = threading.Event(), []
if flaw != "dies-at-once":
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
if flaw == "crashes":
    threading.Timer(1, lambda: print("zoobreak: fail it is broken", flush=True)).start()
if version == "1" and os.path.exists("/simdisk/v2"):
    sys.exit("unknown format")
if flaw == "one-way":
    open("/simdisk/v2", "w").close()
server = socket.create_server(("", 8080))
def serve():
    while True:
        clients.append(server.accept()[0])
threading.Thread(target=serve, daemon=True).start()
stop.wait()
if flaw == "hangs":
    threading.Event().wait()
if flaw == "slow":
    time.sleep(60)
if flaw == "waits-for-clients":
    for c in clients:
        try:
            c.recv(1)
        except OSError:
            pass
if flaw == "mistake":
    None.close()
assert flaw != "final-check"
`

const idleClient = `
  - {name: user, command: [bash, -c, 'while :; do exec 3<>/dev/tcp/service1/8080 && read <&3; sleep 1; done']}
faults: {spare: user}`

// huntDeploy runs strong seeds of a server, which has a previous version unless that flaw is empty.
func huntDeploy(t *testing.T, flaw, previousFlaw string, flags ...string) result {
	file := "probe: bash -c 'exec 3</dev/tcp/service1/8080'\nroles:\n  - {name: service, server: true, disk: true, ready: 8080, command: python3 -S s.py 2 " + flaw
	if previousFlaw != "" {
		file += ", previous: python3 -S s.py 1 " + previousFlaw
	}
	if file += "}"; flaw == "waits-for-clients" {
		file += idleClient
	}
	return huntFirstSeed(t, file, stoppingServer, flags...)
}

// huntFirstSeed runs the first seed of a scenario file, whose program is s.py.
func huntFirstSeed(t *testing.T, file, program string, flags ...string) result {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "s.py"), []byte(program), 0o666))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "s.yaml"), []byte(file), 0o666))
	c := exec.Command(binary, append([]string{"hunt", "s.yaml", "--seeds", "1", "--workers", "1", "--shrink", "0"}, flags...)...)
	c.Dir, c.Env = dir, slowtest.Env(t, "PATH=/usr/bin:/bin", "XDG_CACHE_HOME="+dir, "ZOOBREAK_WITHOUT=thorough")
	return run(t, c)
}

func TestWhatAProcessDoesInAGracefulRestartIsJudged(t *testing.T) {
	if enterLibrary(t, []string{"/usr/bin/python3"}) == nil {
		return
	}
	const killed = "after its stop signal, and was killed"
	for _, c := range []struct {
		flaw string
		code int
		says string
	}{
		{"dies-at-once", 0, ""}, {"final-check", 0, ""}, {"slow", 0, killed}, {"waits-for-clients", 0, killed},
		{"hangs", 1, "rule process-hang"}, {"mistake", 1, "AttributeError"},
	} {
		r := huntDeploy(t, c.flaw, "")
		assert.Equal(t, c.code, r.code, "%s: %s%s", c.flaw, r.out, r.err)
		assert.Contains(t, r.out+r.err, c.says, c.flaw)
		assert.Equal(t, c.says == killed, c.code == 0 && strings.Contains(r.out+r.err, killed), c.flaw)
	}
	assert.Zero(t, huntDeploy(t, "hangs", "", "--without", "graceful").code)
}

func TestAFindingSaysWhichVersionsItNeeds(t *testing.T) {
	if enterLibrary(t, []string{"/usr/bin/python3"}) == nil {
		return
	}
	r := huntDeploy(t, "one-way", "none")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "needs the upgrade and a rollback. If this upgrade is one-way on purpose, set without=rollback")
	r = huntDeploy(t, "one-way", "none", "--without", "rollback")
	assert.Zero(t, r.code, r.out+r.err)

	r = huntDeploy(t, "mistake", "mistake")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "The failure does not need the upgrade")

	r = huntDeploy(t, "none", "crashes")
	assert.Equal(t, 2, r.code, r.out+r.err)
	assert.Contains(t, r.out+r.err, "1 of 1 deploys have tested nothing: the previous version breaks process-")
	r = huntDeploy(t, "none", "hangs")
	assert.Zero(t, r.code, "the release that repairs a shutdown has a verdict: %s%s", r.out, r.err)
}

func TestAServerIsRestartedGracefullyBesideALoadThatMustFinish(t *testing.T) {
	if enterLibrary(t, []string{"/usr/bin/python3"}) == nil {
		return
	}
	const roles = `roles:
  - {name: service, server: true, ready: 8080, command: python3 -S s.py 2 hangs}
  - {name: load, finish: true, command: sleep 8}
probe: bash -c 'exec 3</dev/tcp/service1/8080'
`
	r := huntFirstSeed(t, roles, stoppingServer)
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "rule process-hang")
}

// slowWorker needs 8 s to start. Its first version cannot read what its second has written.
const slowWorker = `import os, sys, time, kazoo.client
time.sleep(8 if sys.argv[1] == "2" else 0)
forever = {"max_tries": -1, "max_delay": 0.5}
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"], timeout=4, connection_retry=forever, command_retry=forever)
zk.start_async().wait()
if sys.argv[1] == "2":
    zk.retry(zk.ensure_path, "/format-2")
elif zk.retry(zk.exists, "/format-2"):
    print("zoobreak: fail unknown format", flush=True)
time.sleep(1e6)
`

func TestARollWaitsForAClientThatStartsSlowly(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	r := huntFirstSeed(t, "roles: [{name: worker, command: python3 s.py 2, previous: python3 s.py 1}]", slowWorker, "--without", "pauses")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "needs the upgrade and a rollback")
}
