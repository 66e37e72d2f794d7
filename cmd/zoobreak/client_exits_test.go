//go:build linux

package main_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
)

// exitingMember keeps a registration, and reacts to trouble as its argument says.
const exitingMember = onKazoo + `
from kazoo.exceptions import KazooException
states = []
zk.add_listener(states.append)
if mode == "starts-once" and zk.exists("/started"):
    sys.exit("cannot start twice")
zk.ensure_path("/started")
if zk.exists("/member"):
    sys.exit("the name is taken")
zk.create("/member", ephemeral=True)
print("zoobreak: registered /member", flush=True)
while ("LOST" if mode in ("expiry", "late") else "SUSPENDED") not in states:
    time.sleep(0.1)
if mode == "late":
    for _ in range(8):
        zk.set("/started", b"")
        time.sleep(1)
if mode == "carries-on":
    zk.retry(zk.get, "/started")
if mode == "raises":
    raise KazooException("no connection")
if mode == "returns":
    time.sleep(6)
sys.exit(0 if mode == "returns" else "something is wrong")
`

func TestAClientThatExitsWithoutZooKeeperIsRestarted(t *testing.T) {
	l := enterLibrary(t, []string{"/usr/lib/python3/dist-packages/kazoo"})
	if l == nil {
		return
	}
	const (
		plan = `{"version": 1, "scenario": "program", "servers": 3, "clients": 1, "duration": "15s", "session_timeout": "4s", "ops": [],
			"engine": %d, "faults": [{"who": "client 1", "at": "2s", %s}]%s}`
		reset, outage = `"kind": "reset"`, `"kind": "cut", "for": "7s"`
		limit, crash  = "--longest-outage=30s", "rule process-crash [bug]"
	)
	for name, c := range map[string]struct {
		mode, fault, flag string
		oldPlan           bool
		code, starts      int
		says              string
	}{
		"its session expires":             {mode: "expiry", fault: outage, starts: 2},
		"the same, with a longest outage": {mode: "expiry", fault: outage, flag: limit, starts: 2},
		"the same, in a strict test":      {mode: "expiry", fault: outage, flag: "--strict", starts: 2},
		"its connection breaks":           {mode: "disconnect", fault: reset, starts: 2},
		"a longest outage forbids that":   {mode: "disconnect", fault: reset, flag: limit, code: 1, says: crash},
		"it cannot start again":           {mode: "starts-once", fault: reset, code: 1, says: "cannot start twice"},
		"it has a trace":                  {mode: "raises", fault: reset, code: 1, says: crash},
		"it has carried on":               {mode: "carries-on", fault: reset, code: 1, says: crash},
		"it has worked in a new session":  {mode: "late", fault: outage, code: 1, says: crash},
		"it exits with 0":                 {mode: "returns", fault: reset, starts: 1},
		"it must finish":                  {mode: "disconnect", fault: reset, flag: "--finish", code: 2, says: "lost ZooKeeper"},
		"an earlier engine":               {mode: "disconnect", fault: reset, oldPlan: true, code: 2, says: "earlier release"},
	} {
		version, more := engine.Latest, ""
		if c.oldPlan {
			version = 13
		}
		if c.flag == "--finish" {
			more = `, "finish": ["client"]`
		}
		require.NoError(t, os.WriteFile(filepath.Join(l.dir, "plan.json"), fmt.Appendf(nil, plan, version, c.fault, more), 0o600))
		l.program = []string{"python3", "-c", exitingMember, c.mode}
		r := l.zoobreak(append([]string{"run", "--plan=plan.json", "--clients=1", "--output"}, strings.Fields(c.flag)...)...)
		out := r.out + r.err
		assert.Equal(t, c.code, r.code, "%s: %s", name, out)
		assert.Contains(t, out, c.says, name)
		if c.starts > 0 {
			assert.Equal(t, c.starts, strings.Count(out, "registered /member"), "%s: %s", name, out)
		}
	}
}

// loggingMember exits at the expiry, for which ZooKeeper's client has logged a trace.
const loggingMember = `import org.apache.zookeeper.*;
public class Member {
    public static void main(String[] args) throws Exception {
        var zk = new ZooKeeper(System.getenv("ZOOKEEPER"), 4000, null);
        zk.create("/member", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        System.out.println("zoobreak: registered /member");
        while (zk.getState().isAlive()) Thread.sleep(100);
        if (args[0].equals("throws")) throw new IllegalStateException("no session");
        System.exit(2);
    }
}`

func TestATraceThatJavaHasOnlyLoggedKeepsNoClientFromARestart(t *testing.T) {
	const classes = ".:/usr/share/java/zookeeper.jar:/usr/share/java/zookeeper-jute.jar:/usr/share/java/slf4j-api.jar:/usr/share/java/slf4j-simple.jar"
	l := enterLibrary(t, append(strings.Split(classes, ":"), "/usr/bin/javac"))
	if l == nil {
		return
	}
	plan := fmt.Appendf(nil, `{"version": 1, "scenario": "program", "servers": 3, "clients": 1, "duration": "8s", "session_timeout": "4s",
		"ops": [], "engine": %d, "faults": [{"kind": "expire", "who": "client 1", "at": "3s"}]}`, engine.Latest)
	require.NoError(t, os.WriteFile(filepath.Join(l.dir, "plan.json"), plan, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(l.dir, "Member.java"), []byte(loggingMember), 0o600))
	l.shell("/usr/bin/javac -cp " + classes + " Member.java")
	for ending, code := range map[string]int{"exits": 0, "throws": 1} {
		l.program = []string{"java", "-cp", classes, "Member", ending}
		r := l.zoobreak("run", "--plan=plan.json", "--clients=1")
		assert.Equal(t, code, r.code, r.out+r.err)
	}
}
