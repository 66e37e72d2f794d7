package main_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

// upgradeAndRollBack returns the output of a service that runs a script in its images 1, 2 and 1.
func upgradeAndRollBack(t *testing.T, engineVersion int, keys string, script func(version string) string) string {
	p := newImageProject(t, map[string]string{
		"compose.yaml": "services:\n  app: {image: app:2, restart: always, environment: [OWN=kept], " + keys + "}\nvolumes: {kept: }\n",
		"app.yaml":     "compose: compose.yaml\nroles: [{name: app, previous: {image: app:1}}]\n",
	})
	for _, version := range []string{"1", "2"} {
		files := ti.Layer{ti.File("start.sh", script(version)), ti.File("only-"+version, "a file of "+version+"\n")}
		config := ti.Config{Cmd: []string{"sh", "/start.sh"}, Env: []string{"PATH=/usr/bin:/bin", "RELEASE=v" + version}}
		p.Tag(t, "app:"+version, ti.New(t, config, ti.Programs(t, "sh", "sleep", "cat"), files))
	}
	text, err := json.Marshal(map[string]any{
		"version": 1, "scenario": "app", "service": "app", "guest_servers": true, "engine": engineVersion, "servers": 1, "duration": "40s",
		"session_timeout": "1s", "from_ready": true, "previous": true, "faults": []map[string]string{
			{"kind": "upgrade", "who": "server 1", "at": "1s"}, {"kind": "rollback", "who": "server 1", "at": "1s", "after": "2s"},
		},
	})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(p.dir, "plan.json"), text, 0o666))
	return p.expect(0, "run", "--plan", "plan.json", "--output", "app.yaml")
}

func inContainers(t *testing.T) bool {
	slowtest.EndToEnd(t)
	return netns.Enter(t)
}

const idleScript = "\nwhile :; do sleep 1; done\n"

func TestAnUpgradeOfEngine14ChangesTheImageAndKeepsTheData(t *testing.T) {
	if !inContainers(t) {
		return
	}
	out := upgradeAndRollBack(t, 14, "stop_grace_period: 3s", func(version string) string {
		start := map[string]string{"1": "trap '' TERM; cat /only-2", "2": "cat /only-2 # a longer file"}[version]
		return start + "\necho $RELEASE >> /data; echo runs $OWN after $(cat /data)." + idleScript
	})
	for _, want := range []string{"grace period of 3s", "a file of 2", "runs kept after v1 v2.", "runs kept after v1 v2 v1."} {
		assert.Contains(t, out, want)
	}
}

func TestAnotherImageMakesANewContainer(t *testing.T) {
	if !inContainers(t) {
		return
	}
	script := func(string) string {
		return "trap exit TERM; echo $RELEASE >> /var/volume/log; echo $RELEASE >> /var/log\n" +
			"echo $HOSTNAME or $(cat /etc/hostname) has $(cat /var/volume/log) and $(cat /var/log)." + idleScript
	}
	out := upgradeAndRollBack(t, engine.Latest, "volumes: ['kept:/var/volume']", script)
	assert.Contains(t, out, "app or app has v1 v2 and v2.")
	assert.Contains(t, out, "previous-app or previous-app has v1 v2 v1 and v1.")
	assert.NotContains(t, out, "was killed")
	assert.NotContains(t, upgradeAndRollBack(t, engine.Latest, "volumes: ['kept:/var/volume'], hostname: db", script), "previous-app")
}

func TestOnlyProcess1GetsTheStopSignal(t *testing.T) {
	if !inContainers(t) {
		return
	}
	const service = `sh -c 'trap "echo it drains; exit" TERM; while :; do sleep 1; done'`
	run := func(keys, script string) string {
		return upgradeAndRollBack(t, engine.Latest, keys, func(string) string { return script })
	}
	assert.Contains(t, run("", service+"\ntrue"), "still ran 10s after its stop signal, and was killed: its process 1 is a shell")
	assert.Contains(t, run("", "exec sleep 1000"), "its process 1 has no handler")
	assert.NotContains(t, run("init: true", "exec sleep 1000"), "was killed")
	out := run("", service+" &\ntrap 'kill $!; wait; exit' TERM; wait")
	assert.Contains(t, out, "it drains")
	assert.NotContains(t, out, "was killed")

	assert.NotContains(t, upgradeAndRollBack(t, 14, "", func(string) string { return service + "\ntrue" }), "was killed")
	assert.Contains(t, upgradeAndRollBack(t, 14, "", func(string) string { return "trap '' TERM" + idleScript }), "still ran 30s")
}
