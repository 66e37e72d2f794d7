package model_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/wire"
)

// The exchange is the IMAP example of RFC 2831.
func TestSASLFollowsTheRFC(t *testing.T) {
	t.Parallel()
	const response = `charset=utf-8,username="chris",realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",nc=00000001,cnonce="OA6MHXh6VqTrRk",` +
		`digest-uri="imap/elwood.innosoft.com",response=d388dad90d4bbd760a152321f2143af7,qop=auth`
	logIn := func(password string) (model.Answer, []model.Identity) {
		v := model.NewServer(model.New(model.Config{SASLUsers: map[string]string{"chris": password}}))
		c := v.Connect(1, 1, "10.0.0.1")
		c.Nonce = "OA6MG9tEQGm2hh"
		v.Read(c, wire.Request{Op: wire.OpSASL})
		a, _ := v.Read(c, wire.Request{Op: wire.OpSASL, Data: []byte(response)})
		return a, c.Who()
	}
	a, who := logIn("secret")
	require.Equal(t, "rspauth=ea40f60335c427b5527b84dbabcdfffd", string(a.Data))
	require.Contains(t, who, model.Identity{Scheme: "sasl", ID: "chris"})

	a, who = logIn("other")
	require.Equal(t, wire.AuthFailed, a.Err)
	require.Len(t, who, 1)
}
