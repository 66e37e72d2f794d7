package main_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	ti "github.com/zoobreak/zoobreak/internal/testkit/testimage"
)

// slowToReturn takes some seconds for each start but its first. The probe does not need it.
const slowToReturn = `probe: 'true'
faults: {kinds: [kill]}
settle: 8s
roles:
  - name: db
    server: true
    disk: true
    command: mkdir /simdisk/used || sleep %d; exec redis-server --protected-mode no --hz 1
%s
`

func TestWhatWasReadyMustBeReadyAgain(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	for _, c := range []struct {
		seconds     int
		ready, want string
		code        int
	}{
		{2, "    ready: 6379", "\nChecked: ", 0},
		{120, "    ready: 6379", `Ready again 1m\S+ late: db1`, 1},
		{9999, "    ready: 6379", "port 6379 of db1 refuses connections", 1},
		{9999, "ready: redis-cli -e -h db ping", "Not ready again: the system", 1},
		{2, "    ready: redis-cli -h db setnx once 1 | grep 1", "fails when it is repeated", 2},
	} {
		_, zoobreak := programsIn(t, map[string]string{"db.yaml": fmt.Sprintf(slowToReturn, c.seconds, c.ready)})
		r := zoobreak("hunt", "db.yaml", "--seeds=1..2", "--workers=1", "--shrink=0")
		assert.Equal(t, c.code, r.code, r.out+r.err)
		assert.Regexp(t, c.want, r.out)
	}
}

// impatientWorker exits when the name of the store does not resolve, which is so only while the store is stopped.
const impatientWorker = `services:
  store: {image: tools, command: sleep 9999, restart: always}
  seed: {image: tools, command: sh -c 'sleep 45; echo seeded'}
  worker:
    image: tools
    command: bash -c 'while getent ahostsv4 store >/dev/null; do sleep 0.3; done; exit %d'
    restart: %s
`

func TestARestartPolicyDecidesWhatAnExitMeans(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{
		"compose.yaml": fmt.Sprintf(impatientWorker, 1, "always"),
		"quits.yaml":   fmt.Sprintf(impatientWorker, 0, "on-failure"),
		"strict.yaml":  "{compose: compose.yaml, checks: all}",
		"expects.yaml": "{compose: compose.yaml, expects: process-crash}",
	})
	p.Tag(t, "tools", ti.New(t, ti.Config{}, ti.Programs(t, "sh", "bash", "sleep", "getent")))
	hunt := func(code int, file string) string {
		return p.expect(code, "hunt", file, "--seeds=1..6", "--workers=1", "--shrink=0")
	}
	assert.Contains(t, p.expect(0, "run", "--no-faults", "compose.yaml"), "seeded")
	assert.Contains(t, hunt(0, "compose.yaml"), "its name did not resolve), and its restart policy starts it again")
	assert.Contains(t, hunt(1, "strict.yaml"), "process-crash")
	assert.Contains(t, hunt(0, "expects.yaml"), "process-crash")
	assert.Contains(t, hunt(1, "quits.yaml"), "its restart policy leaves it down")
}

const slowStore = `services:
  store:
    image: tools
    command: sh -c 'sleep 8; echo >/up; %s'
    restart: on-failure:1
    healthcheck: {test: test -e /up, interval: 1s, retries: 3, start_period: %s}
  worker: {image: tools, command: sleep 9999, restart: always, depends_on: {store: {condition: service_healthy}}}
`

func TestTheStartFailsWhereComposeGivesUp(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	p := newImageProject(t, map[string]string{
		"patient.yaml": fmt.Sprintf(slowStore, "sleep 9999", "6s"),
		"hasty.yaml":   fmt.Sprintf(slowStore, "sleep 9999", "1s"),
		"quits.yaml":   fmt.Sprintf(slowStore, "exit 0", "1m"),
		"job.yaml": `services:
  migrate: {image: tools, command: sh -c 'exit 3', restart: "on-failure:2"}
  worker: {image: tools, command: sleep 9999, restart: always}
`,
	})
	p.Tag(t, "tools", ti.New(t, ti.Config{}, ti.Programs(t, "sh", "bash", "sleep")))
	p.expect(0, "run", "--no-faults", "patient.yaml")
	assert.Contains(t, p.expect(64, "run", "--no-faults", "hasty.yaml"), "store becomes healthy too late")
	assert.Contains(t, p.expect(64, "run", "--no-faults", "quits.yaml"), "exited with 0, and its restart policy leaves it down")
	assert.Contains(t, p.expect(64, "run", "--no-faults", "job.yaml"), "exited with 3 after retry 2 of 2")
}
