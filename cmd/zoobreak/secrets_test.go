package main_test

import (
	"io/fs"
	"os"
	"path/filepath"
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
