package server_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

func TestSASLWithTheJavaClient(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	users := map[string]string{"alice": "sécret", "bob": "b", "root": "r"}
	addr := start(t, server.Config{SASLUsers: users, SASLSuperUser: "root"}).Addrs().Client
	require.Equal(t, `alice: SaslAuthenticated, reads [sasl:alice]
bob: SaslAuthenticated, NOAUTH
root: SaslAuthenticated, reads [sasl:alice]
alice: AuthFailed
`, apachezk.Run(t, "testdata/Sasl.java", addr, "alice:sécret", "bob:b", "root:r", "alice:wrong"))
}

func TestRequiredSASLWithTheJavaClient(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	addr := start(t, server.Config{SASLUsers: map[string]string{"alice": "a"}, LoginSchemes: []string{"sasl"}}).Addrs().Client
	require.Equal(t, "alice: SaslAuthenticated, reads [sasl:alice]\nalice: AuthFailed\n", apachezk.Run(t, "testdata/Sasl.java", addr, "alice:a", "alice:wrong"))
}

func TestSASLThatCannotSucceedFailsAtOnce(t *testing.T) {
	t.Parallel()
	with := start(t, server.Config{SASLUsers: map[string]string{"a": "b"}}).Addrs().Client
	without := start(t, server.Config{}).Addrs().Client
	for _, addr := range []string{with, without} {
		for _, token := range []string{"\x00a\x00b", "\x60\x82\x02"} { // PLAIN, GSSAPI
			c := dialRaw(t, addr)
			require.Equal(t, wire.AuthFailed, c.call(wire.Request{Op: wire.OpSASL, Data: []byte(token)}).Err)
			c.requireClosed()
		}
	}
	c := dialRaw(t, without)
	saslACL := []wire.ACL{{Perms: wire.PermAll, Scheme: "sasl", ID: "a"}}
	require.Equal(t, wire.InvalidACL, c.call(wire.Request{Op: wire.OpCreate, Path: "/a", ACL: saslACL}).Err)
	require.Equal(t, wire.OK, c.call(wire.Request{Op: wire.OpSASL}).Err, "as a ZooKeeper without a JAAS file")
	require.Equal(t, wire.AuthFailed, c.call(wire.Request{Op: wire.OpSASL}).Err, "a client that asks again would do so for ever")
	c.requireClosed()
}
