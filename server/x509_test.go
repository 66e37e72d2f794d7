package server_test

import (
	"crypto/tls"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/testcert"
	"github.com/zoobreak/zoobreak/internal/testkit/testport"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

// Who shows a certificate has what ACLs give to its name; who shows another, or none, has not.
func TestWhoShowsACertificate(t *testing.T) {
	a, err := testcert.New()
	require.NoError(t, err)
	issue := func(name string) []tls.Certificate {
		c, err := a.Issue(name)
		require.NoError(t, err)
		return []tls.Certificate{c}
	}
	s := start(t, server.Config{
		Client: "127.0.0.1:0", SecureClient: "127.0.0.1:0", SuperSubject: "CN=root",
		ClientTLS: &tls.Config{Certificates: issue("server"), ClientCAs: a.Pool(), ClientAuth: tls.VerifyClientCertIfGiven},
	})
	as := func(shown []tls.Certificate) speaker {
		c, err := tls.Dial("tcp", s.Addrs().SecureClient, &tls.Config{Certificates: shown, RootCAs: a.Pool()})
		require.NoError(t, err)
		r, _, ok := greetOn(t, c, wire.ConnectRequest{TimeoutMillis: 4000})
		require.True(t, ok)
		return r
	}
	plain, _, ok := greet(t, s.Addrs().Client, wire.ConnectRequest{TimeoutMillis: 4000})
	require.True(t, ok)
	alice, mine := issue("alice"), wire.ACL{Perms: wire.PermAll, Scheme: "x509", ID: "CN=alice"}

	r := as(alice)
	require.Equal(t, []wire.ClientInfo{{Scheme: "ip", User: "127.0.0.1"}, {Scheme: "x509", User: "CN=alice"}}, r.ask(wire.Request{Xid: 1, Op: wire.OpWhoAmI}).Identities)
	made := r.ask(wire.Request{Xid: 2, Op: wire.OpCreate, Path: "/a", ACL: []wire.ACL{{Perms: wire.PermAll, Scheme: "auth"}}})
	require.Equal(t, wire.OK, made.Err)
	require.Equal(t, []wire.ACL{mine}, r.ask(wire.Request{Xid: 3, Op: wire.OpGetACL, Path: "/a"}).ACL)

	read := wire.Request{Xid: 4, Op: wire.OpGetData, Path: "/a"}
	require.Equal(t, wire.OK, as(alice).ask(read).Err)
	require.Equal(t, wire.OK, as(issue("root")).ask(read).Err)
	require.Equal(t, wire.NoAuth, as(issue("bob")).ask(read).Err)
	require.Equal(t, wire.NoAuth, as(nil).ask(read).Err)
	require.Equal(t, wire.NoAuth, plain.ask(read).Err)
	require.Equal(t, wire.AuthFailed, plain.ask(wire.Request{Xid: wire.XidAuth, Op: wire.OpAuth, Scheme: "x509", Data: []byte("CN=alice")}).Err)
}

func TestAReconfigMovesTheSecurePort(t *testing.T) {
	a, err := testcert.New()
	require.NoError(t, err)
	certificate, err := a.Issue("server")
	require.NoError(t, err)
	_, addrs := ensemble(t, server.Config{
		Version: wire.Version310, ReconfigEnabled: true, SkipACL: true,
		Client: "127.0.0.1:0", SecureClient: "127.0.0.1:0", ClientTLS: &tls.Config{Certificates: []tls.Certificate{certificate}},
	})
	ports, err := testport.Free(1)
	require.NoError(t, err)
	c := connect(t, addrs[0])
	was, _, err := c.Get("/zookeeper/config")
	require.NoError(t, err)
	config, err := quorum.Parse(string(was))
	require.NoError(t, err)
	m, _ := config.Member(1)
	m.Secure = fmt.Sprint("127.0.0.1:", ports[0])
	_, err = c.IncrementalReconfig([]string{"server.1=" + m.Address()}, nil, -1)
	require.NoError(t, err)
	require.Eventually(t, func() bool {
		conn, err := tls.Dial("tcp", m.Secure, &tls.Config{RootCAs: a.Pool()})
		return err == nil && conn.Close() == nil
	}, bound, 10*time.Millisecond)
}
