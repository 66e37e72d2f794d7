package main_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

const needsOverlap = "This plan needs the overlap"

// scheduler takes itself for the only instance, unless its argument makes it take a lock.
const scheduler = `import os, sys, time, kazoo.client
forever = {"max_tries": -1, "max_delay": 0.5}
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"], timeout=4, connection_retry=forever, command_retry=forever)
zk.start_async().wait()
if sys.argv[1] == "locks":
    zk.add_listener(lambda state: os._exit(1))
    zk.Lock("/lock").acquire()
print("zoobreak: acquired schedule", flush=True)
time.sleep(1e6)
`

func TestARollingRestartOverlapsTheInstancesOfARoleThatNobodyDials(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	hunt := func(argument string, flags ...string) result {
		file := "roles: [{name: scheduler, command: 'python3 s.py " + argument + "'}]"
		return huntFirstSeed(t, file, scheduler, append([]string{"--seeds", "2..2", "--without", "pauses"}, flags...)...)
	}
	r := hunt("alone")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "a new instance starts beside client A")
	assert.Contains(t, r.out, needsOverlap)

	for _, r := range []result{hunt("locks"), hunt("alone", "--without", "surge"), hunt("${ZOOBREAK_INSTANCE}")} {
		assert.Zero(t, r.code, r.out+r.err)
	}
	assert.Contains(t, hunt("${ZOOBREAK_INSTANCE}", "--with", "surge").out, needsOverlap)
}

// surgePlan returns a plan that upgrades server 1 and rolls it back, each time with a surge.
func surgePlan(t *testing.T, clients int) string {
	text, err := json.Marshal(map[string]any{
		"version": 1, "scenario": "app", "service": "app", "guest_servers": true, "engine": engine.Latest, "servers": 1, "clients": clients,
		"duration": "12s", "session_timeout": "1s", "from_ready": true, "previous": true, "faults": []map[string]any{
			{"kind": "upgrade", "who": "server 1", "at": "1s", "for": "1s", "surge": true},
			{"kind": "rollback", "who": "server 1", "at": "1s", "after": "2s", "for": "1s", "surge": true},
			{"kind": "kill", "who": "server 1", "at": "10s", "for": "500ms"},
		},
	})
	require.NoError(t, err)
	return string(text)
}

// versionServer answers with its version, host and number, and with the versions that have started on its disk.
const versionServer = `import os, socket, sys
with open("/simdisk/starts", "a") as starts:
    starts.write(sys.argv[1])
server = socket.create_server(("", 8080))
while True:
    with server.accept()[0] as client:
        about = f"v{sys.argv[1]} on {socket.gethostname()} as {sys.argv[2]} after {open('/simdisk/starts').read()}"
        client.sendall(f"{about} and {open('/tmp/init').read()}".encode())
`

func TestASurgeMovesTheNameAndTheDiskToTheNewInstance(t *testing.T) {
	if enterLibrary(t, []string{"/usr/bin/python3"}) == nil {
		return
	}
	dir := t.TempDir()
	for name, content := range map[string]string{"s.py": versionServer, "plan.json": surgePlan(t, 1), "app.yaml": `roles:
  - name: app
    server: true
    disk: true
    ready: 8080
    init: echo init > /tmp/init
    command: python3 -S s.py 2 ${ZOOBREAK_INSTANCE}
    previous: python3 -S s.py 1 ${ZOOBREAK_INSTANCE}
  - {name: user, command: [bash, -c, 'while :; do cat </dev/tcp/app1/8080; sleep 0.5; done']}
probe: bash -c 'cat </dev/tcp/app1/8080'
`} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o666))
	}
	c := exec.Command(binary, "run", "--plan", "plan.json", "--output", "app.yaml")
	c.Dir, c.Env = dir, slowtest.Env(t, "PATH=/usr/bin:/bin", "XDG_CACHE_HOME="+dir)
	r := run(t, c)
	assert.Zero(t, r.code, r.out+r.err)
	for _, want := range []string{
		"v1 on app1 as 1 after 12 and init", // the old instance serves while the new one starts
		"v2 on app2 as 1 after 12 and init",
		"v1 on app3 as 1 after 121 and init",
		"v1 on app3 as 1 after 1211 and init", // the kill of server 1 has hit its successor
	} {
		assert.Contains(t, r.out+r.err, want)
	}
}

func TestAServiceThatStartsFirstSharesOnlyItsVolumes(t *testing.T) {
	if !inContainers(t) {
		return
	}
	p := newImageProject(t, map[string]string{
		"compose.yaml": "services:\n  app: {image: app:2, restart: always, volumes: ['kept:/var/volume'], deploy: {update_config: {order: start-first}}}\n" +
			"volumes: {kept: }\n",
		"app.yaml":  "compose: compose.yaml\nroles: [{name: app, previous: {image: app:1}}]\n",
		"plan.json": surgePlan(t, 0),
	})
	const script = "trap exit TERM; echo $RELEASE >> /var/volume/log; echo $RELEASE >> /var/log\n" +
		"echo $HOSTNAME has $(cat /var/volume/log) and $(cat /var/log)." + idleScript
	for _, version := range []string{"1", "2"} {
		config := ti.Config{Cmd: []string{"sh", "/start.sh"}, Env: []string{"PATH=/usr/bin:/bin", "RELEASE=v" + version}}
		p.Tag(t, "app:"+version, ti.New(t, config, ti.Programs(t, "sh", "sleep", "cat"), ti.Layer{ti.File("start.sh", script), ti.File("v", version)}))
	}
	out := p.expect(0, "run", "--plan", "plan.json", "--output", "app.yaml")
	assert.Contains(t, out, "app-2 has v1 v2 and v2.")
	assert.Contains(t, out, "app-3 has v1 v2 v1 and v1.")
}
