package zoocfg_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/server/zoocfg"
	"github.com/zoobreak/zoobreak/wire"
)

const jaas = "\ufeff/* ours\r\n */ Client { com.sun.security.auth.module.Krb5LoginModule required user_no=\"x\"; };\r\n" + `
Server { // user_old="x"
	org.apache.zookeeper.server.auth.DigestLoginModule required
	user_alice = "a \"b\" \\ //;}\t\101"
	user_bob-2=plain username="ignored";
};`

func TestJAAS(t *testing.T) {
	t.Parallel()
	cfg, warnings, err := build(t, "jaas="+writeCfg(t, jaas, "")+"\nzookeeper.superUser=alice\nzookeeperVersion=3.9.3\n"+
		"authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
	require.NoError(t, err)
	require.Empty(t, warnings)
	require.Equal(t, map[string]string{"alice": "a \"b\" \\ //;}\tA", "bob-2": "plain"}, cfg.SASLUsers)
	require.Equal(t, "alice", cfg.SASLSuperUser)
	require.Equal(t, wire.Version("3.9.3"), cfg.Version)
	require.True(t, cfg.SASLScheme)
}

func TestBadJAASFiles(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                         "has no section Server",
		"Client { M required; };":  "has no section Server",
		"Server {\nM required\n};": ":3: expected an option, or ;",
		"Server { M required; }":   ":1: expected ;",
		"Server { M required user_a=\"hunter2;\n};":                           ":1: expected a value",
		"Server { M required user_a=\"${hunter2}\"; };":                       ":1: Java system properties",
		"Server {\ncom.sun.security.auth.module.Krb5LoginModule required; };": ":2: Kerberos (GSSAPI) is not supported",
	} {
		_, err := zoocfg.ReadJAAS(writeCfg(t, text, ""))
		require.ErrorContains(t, err, want, text)
		require.NotContains(t, err.Error(), "hunter2")
	}
}
