package main_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

// newRedisProject has the image redis.
func newRedisProject(t *testing.T, files map[string]string) *imageProject {
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Skip("it needs Redis")
	}
	p := newImageProject(t, files)
	p.Tag(t, "redis", ti.New(t, ti.Config{WorkingDir: "/data"}, ti.Programs(t, "sh", "sleep", "redis-server", "redis-cli")))
	return p
}

// detachedReplica follows the wrong port, so it stays empty.
const detachedReplica = `services:
  primary:
    image: redis
    env_file: db.env
    command: sh -c 'exec redis-server --requirepass $$REDISCLI_AUTH'
  replica:
    image: redis
    env_file: db.env
    command: sh -c 'exec redis-server --requirepass $$REDISCLI_AUTH --replicaof primary 1'
    depends_on: [primary]
`

const setOnPrimary = `
checks: all
duration: 2s
faults: {max: 0}
workload:
  kind: set
  image: primary
  commands: {add: redis-cli -e -h $HOST sadd s $VALUE, read: redis-cli -e -h $HOST smembers s}
`

func TestAWorkloadReadsAReplicaOrSaysSo(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const password = "from-the-env-file"
	p := newRedisProject(t, map[string]string{
		"compose.yaml": detachedReplica,
		"db.env":       "REDISCLI_AUTH=" + password,
		"both.yaml":    "compose: compose.yaml" + setOnPrimary,
		"alone.yaml":   "compose: {file: compose.yaml, groups: {db: primary}}" + setOnPrimary,
	})
	assert.Contains(t, p.expect(0, "run", "alone.yaml"), "the data in replica: the workload does not call it")
	assert.Contains(t, p.expect(1, "hunt", "both.yaml", "--workers=1", "--shrink=0", "--seeds=1..1"), "replicas-agree")

	require.NoError(t, filepath.WalkDir(p.dir+"/zoobreak-out", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		content, err := os.ReadFile(name)
		assert.False(t, strings.Contains(string(content), password), name)
		return err
	}))
}

// unorderedServices has more servers than ZooKeeper can have. All but db come too early.
const unorderedServices = `services:
  db: {image: redis, command: sh -c 'sleep 10; exec redis-server --protected-mode no'}
  migrate: {image: redis, restart: on-failure, command: redis-cli -e -h db ping}
  worker: {image: redis, restart: always, command: sh -c 'redis-cli -e -h db ping && exec sleep 1000'}
  idle: {image: redis, scale: 10, command: sleep 1000, depends_on: {migrate: {condition: service_completed_successfully}}}
`

func TestARestartPolicyRetriesDuringTheStart(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	p := newRedisProject(t, nil)
	for _, c := range []struct {
		old, new string
		code     int
		want     string
	}{
		{"", "", 0, "idle-10"},
		{"restart: always,", "", 64, "set-up error: worker ends with exit code 1"},
		{"restart: on-failure,", "", 64, "migrate, which runs once, ends with exit code 1"},
		{"db ping &&", "db -p 1 ping &&", 64, "worker keeps exiting"},
		{"exec sleep 1000", "sleep 25; exit 3", 1, "process-crash"},
	} {
		require.NoError(t, os.WriteFile(p.dir+"/compose.yaml", []byte(strings.Replace(unorderedServices, c.old, c.new, 1)), 0o666))
		assert.Contains(t, p.expect(c.code, "run", "--no-faults", "compose.yaml"), c.want)
	}
}

func TestASetupErrorQuotesNoSecret(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	p := newRedisProject(t, map[string]string{
		"app.yaml": "compose: {file: compose.yaml, clients: app}",
		"app.env":  "KEY=from-the-env-file",
		"compose.yaml": `services:
  db: {image: redis, command: redis-server --protected-mode no}
  app: {image: redis, env_file: app.env, command: sh -c 'while sleep 1; do redis-cli -e -h db auth $$KEY; done'}
`})
	out := p.expect(64, "run", "--no-faults", "app.yaml")
	assert.Contains(t, out, "is not shown, because it may have a secret")
	assert.NotContains(t, out, "from-the-env-file")
}
