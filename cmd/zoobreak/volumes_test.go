package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const lockingWorker = `import fcntl, os, sys, time

def take(f):
    if sys.argv[1] == "check-then-create":
        while os.path.exists("/var/locks/app/held"):
            time.sleep(0.005)
        open("/var/locks/app/held", "w").close()
    else:
        getattr(fcntl, sys.argv[1])(f, fcntl.LOCK_EX)

while True:
    with open("/var/locks/app/lock", "w") as f:
        print("zoobreak: acquiring")
        take(f)
        print("zoobreak: acquired")
        time.sleep(0.1)
        print("zoobreak: releasing")
        if os.path.exists("/var/locks/app/held"):
            os.system("rm -f /var/locks/app/held")
    print("zoobreak: released")
    time.sleep(0.05)
`

const lockingSystem = `roles: [{name: worker, count: 3, volumes: [/var/locks/app], command: python3 worker.py CALL}]
duration: 5s
faults: {max: 0}
with: [kills]
`

func TestFileLocksWorkAcrossTheProcessesOfAVolume(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	for call, code := range map[string]int{"flock": 0, "lockf": 0, "check-then-create": 1} {
		_, zoobreak := programsIn(t, map[string]string{"worker.py": lockingWorker, "locks.yaml": strings.Replace(lockingSystem, "CALL", call, 1)})
		r := zoobreak("run", "locks.yaml")
		assert.Equal(t, code, r.code, call+r.out+r.err)
		assert.Regexp(t, `kill.*fired 1`, r.out)
		assert.Equal(t, code == 1, strings.Contains(r.out, "ME-belief"), r.out)
	}
}

// shellLock takes turns under a file lock. A process that dies loses the lock of flock, and leaves that of mkdir.
const shellLock = `exec 9>/shared/file
while :; do
  echo "zoobreak: acquiring L"
  if [ $1 = flock ]; then flock 9; else until mkdir /shared/dir 2>&-; do sleep 5; done; fi
  echo "zoobreak: acquired L"
  sleep 1
  echo "zoobreak: released L"
  if [ $1 = flock ]; then flock -u 9; else rmdir /shared/dir; fi
done
`

func TestALockAmongServersMustGetAHolder(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	for _, others := range []string{"", ", {name: idle, command: sleep 1000}"} {
		for call, code := range map[string]int{"flock": 0, "mkdir": 1} {
			system := "roles: [{name: w, server: true, count: 2, volumes: [/shared], command: sh lock.sh " + call + "}" + others + "]\nfaults: {kinds: [kill]}\nprobe: sleep 0\n"
			_, zoobreak := programsIn(t, map[string]string{"lock.sh": shellLock, "locks.yaml": system})
			r := zoobreak("hunt", "--workers", "1", "--seeds", "1..2", "--shrink", "0", "locks.yaml")
			assert.Equal(t, code, r.code, system+r.out+r.err)
			assert.Regexp(t, []string{"stalls, ", `lock-granted.*w\d has waited for L`}[code], r.out)
		}
	}
}

func TestOnlyListedFaultsMustFireWithoutAConnection(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const role = "{name: w, count: 2, volumes: [/shared], command: sh lock.sh flock"
	for system, code := range map[string]int{
		"roles: [" + role + "}]":                                         0,
		"roles: [" + role + ", server: true}]":                           0,
		"roles: [" + role + ", server: true}]\nfaults: {kinds: [reset]}": 2,
	} {
		_, zoobreak := programsIn(t, map[string]string{"lock.sh": shellLock, "locks.yaml": system + "\nduration: 2s\nsettle: 1s\n"})
		r := zoobreak("hunt", "--workers", "1", "--seeds", "1..8", "locks.yaml")
		assert.Equal(t, code, r.code, system+r.out+r.err)
		assert.Equal(t, code == 2, strings.Contains(r.out, "never fired"), r.out)
		assert.Equal(t, code == 0, strings.Contains(r.out, "not checked: faults of the network"), r.out)
	}
}

func TestReportsOfAFileLockNameNoNode(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	for line, rule := range map[string]string{"acquired L": "was just granted", "phantom": "U6-phantom-acquire", "acquiring L": "lock-granted"} {
		script := "echo 'zoobreak: acquired L'; echo 'zoobreak: released L'; echo 'zoobreak: " + line + "'; exec sleep 1000"
		_, zoobreak := programsIn(t, map[string]string{"lock.sh": script})
		r := zoobreak("hunt", "-v", "--clients", "1", "--workers", "1", "--seeds", "1..1", "--shrink", "0", "--", "sh", "lock.sh")
		assert.Contains(t, r.out, rule)
		assert.NotRegexp(t, `(lock|its|a) node\b`, strings.ReplaceAll(r.out, "granted without its node", ""), "only the signature may")
	}
}
