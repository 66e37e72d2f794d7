package server_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

var digestLogin = wire.Request{Op: wire.OpAuth, Scheme: "digest", Data: []byte("user:password")}

func TestARequiredLoginKeepsAnonymousClientsOut(t *testing.T) {
	t.Parallel()
	addr := start(t, server.Config{LoginSchemes: []string{"digest"}}).Addrs().Client
	for _, r := range []wire.Request{
		{Op: wire.OpCreate, Path: "/a", ACL: wire.WorldACL(wire.PermAll)}, {Op: wire.OpGetData, Path: "/"}, {Op: wire.OpSync, Path: "/"},
		{Op: wire.OpAddWatch, Path: "/"}, {Op: wire.OpPing}, {Op: wire.OpCloseSession},
	} {
		c := dialRaw(t, addr)
		require.Equal(t, wire.SessionClosedRequireSaslAuth, c.call(r).Err, r.Op)
		c.requireClosed()
	}
	c := dialRaw(t, addr)
	require.Equal(t, wire.OK, c.call(digestLogin).Err)
	c.create("/a", wire.PermAll) // so the anonymous client has not created it
}

func TestRequiredSASLAcceptsNoOtherLogin(t *testing.T) {
	t.Parallel()
	addr := start(t, server.Config{LoginSchemes: []string{"sasl"}, SASLUsers: map[string]string{"a": "b"}}).Addrs().Client
	c := dialRaw(t, addr)
	require.Equal(t, wire.OK, c.call(digestLogin).Err)
	require.Equal(t, wire.OK, c.call(wire.Request{Op: wire.OpSASL}).Err, "an exchange that has only begun is no login")
	require.Equal(t, wire.SessionClosedRequireSaslAuth, c.call(wire.Request{Op: wire.OpGetData, Path: "/"}).Err)
	c.requireClosed()

	c = dialRaw(t, addr)
	c.send((&wire.Request{Xid: 1, Op: wire.OpSASL, Data: []byte("\x00a\x00b")}).Encode)
	require.Equal(t, "\xff\xff\xff\x84\xff\xff\xff\xff", string(c.receive()[12:]), "the code, and the null token that the Java client reads first")
	c.requireClosed()
}
