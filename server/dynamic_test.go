package server

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/server/internal/properties"
)

func TestRewritingAZooCfgKeepsItsMeaning(t *testing.T) {
	const text = "# ours\r\nclientPort: 2181\r\nclientPortAddress 127.0.0.1\r\nserver.1: a:1:\\\r\n  2\r\ntickTime=5\\"
	for client, kept := range map[string]string{
		"":               "clientPort: 2181\nclientPortAddress 127.0.0.1\n",
		"2181":           "clientPortAddress 127.0.0.1\n",
		"0.0.0.0:2181":   "clientPortAddress 127.0.0.1\n",
		"127.0.0.1:2181": "",
	} {
		cfg, err := properties.Parse("zoo.cfg", []byte(text))
		require.NoError(t, err)
		require.Equal(t, "# ours\n"+kept+"tickTime=5\\\n\ndynamicConfigFile=C:\\\\users\n", withDynamic(cfg, `C:\users`, quorum.Member{Client: client}), client)
	}
	cfg, err := properties.Parse("zoo.cfg", []byte("clientPort=2181\nsecureClientPort=2281\nsecureClientPortAddress=::1"))
	require.NoError(t, err)
	require.Equal(t, "clientPort=2181\nsecureClientPortAddress=::1\ndynamicConfigFile=d\n", withDynamic(cfg, "d", quorum.Member{Secure: "2282"}))
}
