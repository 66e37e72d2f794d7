package main_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// broker registers under a name of its own. Its argument says what it does when its session has expired.
const broker = `import os, queue, sys, time, uuid
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException, NodeExistsError

on_expiry, prefix = sys.argv[1], sys.argv[2]
zk, states = KazooClient(os.environ["ZOOKEEPER"], timeout=4), queue.Queue()
zk.add_listener(states.put)
zk.start(timeout=1000)
node = "/brokers/" + uuid.uuid4().hex
while True:
    try:
        zk.create(node, ephemeral=True, makepath=True)
    except NodeExistsError:
        pass
    except KazooException:
        time.sleep(0.1)
        continue
    print(prefix, "registered /brokers", flush=True)
    while states.get() != "LOST":
        pass
    if on_expiry == "exit":
        os._exit(1)
    if on_expiry == "forget":
        time.sleep(9999)
`

const brokerExpires = `{"version": 1, "scenario": "system", "service": "broker", "guest_servers": true, "engine": 10, "from_ready": true,
"aims_at_zookeeper": true, "seed": "1", "servers": 5, "clients": 0, "duration": "4s", "session_timeout": "4s", "ops": [],
"faults": [{"kind": "expire", "who": "server 5 as client", "at": "2s"}]}`

func brokers(arguments, rest string) string {
	return "zookeeper: 3\nroles:\n  - name: broker\n    server: true\n    count: 2\n    command: '/usr/bin/python3 broker.py " + arguments + "'\n" + rest
}

// withKazoo reports whether the test goes on in this process, which then has only a loopback network.
func withKazoo(t *testing.T) bool {
	slowtest.EndToEnd(t)
	if err := exec.Command("/usr/bin/python3", "-c", "import kazoo").Run(); err != nil {
		t.Skip("kazoo: ", err)
	}
	return netns.Enter(t)
}

func TestAServerThatLosesItsSessionIsChecked(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	const fromLog = "    patterns: [{match: 'INFO registered', declare: registered /brokers}]\n"
	for name, c := range map[string]struct {
		file string
		code int
		says string
	}{
		"it registers again":        {brokers("register zoobreak:", ""), 0, `declarations +pass`},
		"it does not":               {brokers("forget zoobreak:", ""), 1, `broker2 owns no ephemeral node`},
		"its log says so":           {brokers("forget INFO", fromLog), 0, `warning: registered-once is violated`},
		"its log under all checks":  {brokers("forget INFO", fromLog+"checks: all\n"), 1, `broker2 owns no ephemeral node`},
		"it exits":                  {brokers("exit zoobreak:", ""), 0, `warning: .* broker2 ends with exit code 1 .* is started again`},
		"it exits under all checks": {brokers("exit zoobreak:", "checks: all\n"), 1, `broker2 ends with exit code 1`},
	} {
		_, zoobreak := programsIn(t, map[string]string{"broker.py": broker, "system.yaml": c.file, "plan.json": brokerExpires})
		r := zoobreak("run", "system.yaml", "--plan", "plan.json")
		assert.Equal(t, c.code, r.code, name+"\n"+r.out+r.err)
		assert.Regexp(t, c.says, r.out, name)
		assert.Regexp(t, `expire server 5 as client.*fired 1`, r.out, name)
	}
}

func TestAServerIsNoClientInAPlanOfTheCluster(t *testing.T) {
	plan := strings.Replace(brokerExpires, `"aims_at_zookeeper": true,`, "", 1)
	file := "zookeeper: 3\nroles: [{name: broker, server: true, count: 2, command: sleep 999}]\n"
	_, zoobreak := programsIn(t, map[string]string{"system.yaml": file, "plan.json": plan})
	r := zoobreak("run", "system.yaml", "--plan", "plan.json")
	assert.Equal(t, 64, r.code, r.out+r.err)
	assert.Contains(t, r.err, `a server is a client only in a plan with "aims_at_zookeeper": true`)
}

func TestTheDeclarationsOfAServerWithoutASessionAreUnchecked(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	file := "zookeeper: 1\nroles: [{name: db, server: true, count: 2, command: 'echo zoobreak: leading /own; sleep 999'}]\nchecks: all\n"
	_, zoobreak := programsIn(t, map[string]string{"system.yaml": file})
	r := zoobreak("run", "system.yaml", "--no-faults")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Contains(t, r.out, "its declarations of leadership, views and registrations are not checked")
}

const asksTheEnsemble = `import os, time
from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=30)
zk.start()
print("version", zk.server_version(), zk.command(b"ruok"), flush=True)
print(*[line for line in zk.command(b"cons").split(",") if line.startswith("to=")], flush=True)
zk.DataWatch("/config", lambda data, stat: print("zoobreak: view /config", data.decode(), flush=True))
time.sleep(9999)
`

func TestServersGetTheEnsembleThatClientsGet(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	file := "zookeeper: 3\nroles: [{name: app, server: true, command: /usr/bin/python3 app.py}]\nwrites: [/config]\nfixed: {knobs: {max_session: 6s}}\n"
	_, zoobreak := programsIn(t, map[string]string{"system.yaml": file, "app.py": asksTheEnsemble})
	r := zoobreak("run", "system.yaml", "--no-faults")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Contains(t, r.out, "version (3, 8, 8) imok")
	assert.Contains(t, r.out, "to=6000")
	assert.Regexp(t, `declarations +pass +\d\d+ examined`, r.out)
}
