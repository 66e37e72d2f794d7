package main_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
)

// Only the owner gets the secret. The relay prints it, stores it, passes it to a command, and sends it on in two packets.
const relayedSecret = `roles:
  - name: sink
    server: true
    command: [perl, -MIO::Socket::INET, -e, '$s = IO::Socket::INET->new(LocalPort => 80, Listen => 5); push @all, $s->accept while 1']
  - {name: owner, env: [SECRET], volumes: [/shared], command: 'echo $SECRET > /shared/token; sleep 99'}
  - {name: relay, volumes: [/shared], command: bash relay.sh}
faults: {max: 0}
duration: 4s
`

const relayScript = `sleep 1; read token < /shared/token
echo "got $token" | tee /tmp/relay.log "/tmp/$token.log"
sh -c 'sleep 99; :' "$token" &
{ echo -n "AUTH ${token:0:3}"; sleep 0.1; echo "${token:3} sent"; } > /dev/tcp/sink1/80
sleep 2; echo "zoobreak: fail $token is refused"; wait
`

func TestASecretIsMaskedAfterAnotherRoleHasLearnedIt(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"s.yaml": relayedSecret, "relay.sh": relayScript})
	printsMasked := func(code int, args ...string) {
		r := zoobreak(args...)
		require.Equal(t, code, r.code, r.out+r.err)
		assert.Contains(t, r.out, "****************", args)
		assert.NotContains(t, r.out+r.err, "secret-value", args)
	}
	printsMasked(1, "hunt", "s.yaml", "--seeds", "1..1", "--workers", "1", "--shrink", "0", "--junit", "junit.xml")
	finding := onlyFinding(t, dir)
	printsMasked(1, "run", "s.yaml", "--seed", "1", "--output")
	printsMasked(1, "replay", finding, "--trace", "--json", "--", "s.yaml")
	printsMasked(0, "replay", finding, "--at", "3s", "--", "s.yaml")

	assert.Contains(t, contentOf(t, finding, "traffic.pcapng"), "******")
	require.NoError(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path) // a directory has none
		assert.NotContains(t, path+string(content), "secret-value", path)
		return err
	}))
}

func TestMaskingChangesNoMatch(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"s.yaml": `roles:
  - {name: app, env: {PASSWORD: example}, command: 'echo "zoobreak: fail example-rows-kept for $PASSWORD"; sleep 99'}
faults: {max: 0}
`})
	hunt := func(code int, flags ...string) string {
		r := zoobreak(append([]string{"hunt", "s.yaml", "--seeds=1..1", "--workers=1", "--shrink=0", "--no-neighbors"}, flags...)...)
		require.Equal(t, code, r.code, r.out+r.err)
		return r.out + r.err
	}
	assert.Contains(t, hunt(1), "example-rows-kept for *******")
	finding := filepath.Join(dir, "finding")
	require.NoError(t, os.Rename(onlyFinding(t, dir), finding))
	hunt(1, "--accept=process-fail: example-rows-kept for another")
	for _, stored := range []string{"example-rows-kept for example", "example-rows-kept for *******", "*******-rows-kept for *******"} {
		r := zoobreak("hunt", "s.yaml", "--seeds=1..1", "--workers=1", "--accept=process-fail: "+stored)
		assert.NotEqual(t, 1, r.code, r.out+r.err)
		assert.Contains(t, r.out+r.err, "accepted", stored)
	}

	replays := func(why string) {
		r := zoobreak("replay", finding, "--", "s.yaml")
		assert.Equal(t, 1, r.code, why)
		assert.NotContains(t, r.out+r.err, "not reproduced", why)
		assert.NotContains(t, r.out+r.err, "for example", why)
	}
	replays("as it was saved")
	record := strings.ReplaceAll(contentOf(t, finding, "finding.json"), "*******", "example")
	require.NoError(t, os.WriteFile(filepath.Join(finding, "finding.json"), []byte(record), 0o666))
	replays("as a release saved it that did not mask")
}

// assertNoneWritten checks that a text is in no file of a directory but the one that the test has put it into.
func assertNoneWritten(t *testing.T, dir, text, given string) {
	require.NoError(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if content, _ := os.ReadFile(path); e.Name() != given { // a directory has none
			assert.NotContains(t, path+string(content), text, path)
		}
		return err
	}))
}

func TestAPasswordInTheSourceIsMaskedInTheSignature(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{
		"app.sh": "PASSWORD='Quince-7-Tree'\necho \"zoobreak: fail refused $PASSWORD\"; sleep 99",
	})
	for _, mode := range []string{"keeps the plan", "replays it"} {
		r := zoobreak("hunt", "--seeds=2", "--workers=1", "--no-faults", "--clients=1", "--plans=plans", "--", "bash", "app.sh")
		require.Equal(t, 1, r.code, r.out+r.err)
		assert.Contains(t, r.out+r.err, "refused *************", mode)
		assert.NotContains(t, r.out+r.err, "Quince", mode)
	}
	assertNoneWritten(t, dir, "Quince", "app.sh")
}

// The client learns its password from a file, uses it in a path, and only then logs in.
var loginFromAFile = map[string]string{
	"word": "Quince-7-Tree\n",
	"s.yaml": `roles:
  - name: sink
    server: true
    command: [perl, -MIO::Socket::INET, -e, '$s = IO::Socket::INET->new(LocalPort => 80, Listen => 5); push @all, $s->accept while 1']
  - {name: app, command: bash app.sh}
faults: {max: 0}
duration: 4s
`,
	"app.sh": `sleep 1; read w < word; test -e /tmp/before-$w
{ echo -n "Authorization: Bearer ${w:0:3}"; sleep 0.1; echo ${w:3}; } > /dev/tcp/sink1/80
test -e /tmp/after-$w; echo "logged in with $w"; echo "zoobreak: fail refused"; sleep 99
`,
}

func TestALoginIsMaskedInWhatIsWrittenDuringTheRun(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, _ := programsIn(t, loginFromAFile)
	c := exec.Command(binary, "run", "s.yaml", "--seed=1", "--output")
	trace := filepath.Join(t.TempDir(), "calls")
	c.Dir, c.Env = dir, slowtest.Env(t, "PATH=/usr/bin:/bin", "ZOOBREAK_SYSCALLS="+trace)
	r := run(t, c)
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out+r.err, "logged in with *************")
	calls := contentOf(t, trace)
	assert.Contains(t, calls, "/tmp/before-*************")
	assert.Contains(t, calls, "/tmp/after-*************")
	assert.NotContains(t, r.out+r.err+calls, "Quince")
}

func TestAPatternThatSpellsOutASecretIsMasked(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const pattern = "process-fail: refused the-secret-value"
	dir, zoobreak := programsIn(t, map[string]string{"app.sh": `echo "zoobreak: fail refused $SECRET"; sleep 99`})
	for _, c := range []struct {
		flags []string
		shows string
	}{
		{[]string{"--accept", pattern, "--result=result.json"}, `(?i)accepted.*refused \*{16}`},
		{[]string{"--expect", pattern + " again", "--plans=missing"}, `refused \*{16} again" is expected`},
	} {
		common := []string{"hunt", "--seeds=1", "--workers=1", "--no-faults", "--clients=1", "--env", "SECRET"}
		r := zoobreak(slices.Concat(common, c.flags, []string{"--", "bash", "app.sh"})...)
		assert.Regexp(t, c.shows, r.out+r.err)
		assert.NotContains(t, r.out+r.err, "secret-value")
		assertNoneWritten(t, dir, "secret-value", "")
	}
}

func TestTheCommandThatRepeatsARunLacksALoginThatTheRunHasSent(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{
		"login.sh": `server=${ZOOKEEPER%%,*}; printf 'password=%s\n' "$WHO" >/dev/tcp/${server/://}; sleep 1; echo "zoobreak: fail refused"`,
	})
	r := zoobreak("run", "--no-faults", "--clients=1", "--out=out", "--env", "WHO=tulip-42", "--", "bash", "login.sh")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "--env WHO -- bash login.sh")
	assert.NotContains(t, r.out+r.err+contentOf(t, dir, "out/program-seed-1/report.md"), "tulip-42")
}
