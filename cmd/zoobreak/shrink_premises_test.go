//go:build linux

package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// fixableClient begins a program that is correct once the file "fixed" exists.
const fixableClient = `
import os, time
from kazoo.client import KazooClient
from kazoo.security import READ_ACL_UNSAFE

fixed, me = os.path.exists("fixed"), os.environ["ZOOBREAK_INSTANCE"]
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start()
`

// requireFixPassesShrunkPlan hunts a program that fails without faults, and runs the saved plan after the fix.
func requireFixPassesShrunkPlan(t *testing.T, scenario, program, rule string) {
	if !withKazoo(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"app.yaml": scenario + "\nfaults: {max: 0}", "app.py": fixableClient + program})
	r := zoobreak("hunt", "app.yaml", "--plans=plans", "--seeds=1", "--shrink=30")
	require.Contains(t, r.out, "rule "+rule, r.err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "fixed"), nil, 0o666))
	r = zoobreak("hunt", "app.yaml", "--plans=plans", "--seeds=0")
	require.Contains(t, r.out, "1 plan passed", r.err)
}

func TestShrinkingKeepsThePartiesOfABarrier(t *testing.T) {
	requireFixPassesShrunkPlan(t, "roles: [{name: app, count: 3, finish: true, command: python3 app.py}]", `
time.sleep(int(me))
print("zoobreak: arrived b 3")
zk.create("/b/" + me, makepath=True)
while len(zk.get_children("/b")) < (3 if fixed else 2):
    time.sleep(0.2)
print("zoobreak: passed b")
`, "barrier-holds")
}

func TestShrinkingKeepsFixedSettings(t *testing.T) {
	requireFixPassesShrunkPlan(t, `
roles: [{name: app, finish: true, command: python3 app.py}]
fixed: {modes: {skip_acl: true}, knobs: {first_sequence: 1000}}`, `
zk.create("/a", acl=READ_ACL_UNSAFE)
if not fixed:
    zk.get("/missing")
assert zk.create("/a/n", sequence=True).endswith("1000")
`, "process-crash")
}
