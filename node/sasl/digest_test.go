package sasl_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/node/sasl"
)

// The IMAP example of RFC 2831, section 4.
const (
	nonce    = "OA6MG9tEQGm2hh"
	response = `charset=utf-8,username="chris",realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",nc=00000001,cnonce="OA6MHXh6VqTrRk",` +
		`digest-uri="imap/elwood.innosoft.com",response=d388dad90d4bbd760a152321f2143af7,qop=auth`
)

func challenged(t *testing.T, password, nonce string) *sasl.Exchange {
	x := sasl.New(sasl.NewUsers(map[string]string{"chris": password}), nonce)
	challenge, user, err := x.Step(nil)
	require.NoError(t, err)
	require.Empty(t, user)
	require.Contains(t, string(challenge), `nonce="`+nonce+`"`)
	return x
}

func TestTheExampleOfTheRFC(t *testing.T) {
	x := challenged(t, "secret", nonce)
	reply, user, err := x.Step([]byte(response))
	require.NoError(t, err)
	require.Equal(t, "chris", user)
	require.Equal(t, "rspauth=ea40f60335c427b5527b84dbabcdfffd", string(reply))
	_, _, err = x.Step([]byte(response))
	require.ErrorContains(t, err, "unexpected token")
}

func TestFailures(t *testing.T) {
	for _, c := range []struct{ password, nonce, token, want string }{
		{"other", nonce, response, "wrong password"},
		{"secret", "another", response, "does not fit"},
		{"secret", nonce, strings.Replace(response, "chris", "alex", 1), "unknown user"},
		{"secret", nonce, response + "-conf", "does not fit"},
		{"secret", nonce, response + `,username="root"`, "malformed"},
		{"secret", nonce, `username="chris\`, "malformed"},
		{"secret", nonce, "", "does not fit"},
	} {
		_, user, err := challenged(t, c.password, c.nonce).Step([]byte(c.token))
		require.ErrorContains(t, err, c.want)
		require.Empty(t, user)
	}
	_, _, err := sasl.New(sasl.NewUsers(map[string]string{}), nonce).Step([]byte("\x00chris\x00secret"))
	require.ErrorContains(t, err, "only supported mechanism")
}
