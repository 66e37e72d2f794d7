package zoocfg_test

import (
	"crypto/tls"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/testcert"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/server/zoocfg"
)

func build(t *testing.T, text string) (server.Config, []string, error) {
	t.Helper()
	s, err := zoocfg.Parse("zoo.cfg", text)
	require.NoError(t, err)
	return zoocfg.Build(s)
}

// What go-zookeeper/zk's own suite writes, and comments.
const suite = `# a comment
! another
admin.enableServer=false
dataDir=DIR
tickTime=500
initLimit=10
syncLimit = 5
clientPort=12345
reconfigEnabled=true
4lw.commands.whitelist=\
  *
standaloneEnabled=false
server.1=127.0.0.1:12346:12347
server.2=127.0.0.1:12349:12350
`

func TestAZooCfg(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "zoo.cfg")
	require.NoError(t, os.WriteFile(name, []byte(suite), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "myid"), []byte("2\n"), 0o600))
	settings, err := zoocfg.ReadFile(name)
	require.NoError(t, err)
	settings = append(settings, zoocfg.Setting{Key: "dataDir", Value: dir, Where: "--data"})
	cfg, warnings, err := zoocfg.Build(settings)
	require.NoError(t, err)
	require.Empty(t, warnings)
	require.True(t, cfg.ReconfigEnabled)
	require.Equal(t, node.ID(2), cfg.ID)
	require.Equal(t, dir, cfg.Dir, "the later counts")
	require.Equal(t, ":12345", cfg.Client)
	require.Equal(t, 500*time.Millisecond, cfg.Tick)
	require.Equal(t, []int{10, 5}, []int{cfg.InitLimit, cfg.SyncLimit})
	require.Equal(t, []string{"*"}, cfg.Words)
	require.Len(t, cfg.Ensemble.Voters(), 2)
	require.Empty(t, cfg.Admin)
}

func TestLimitsAndPlaces(t *testing.T) {
	cfg, warnings, err := build(t, "dataDir=/d\nclientPort=1\nclientPortAddress=::1\nmaxClientCnxns=0\nmaxCnxns=7\nglobalOutstandingLimit=9\n"+
		"jute.maxbuffer=0x100000\nadmin.enableServer=true\nminSessionTimeout=-1\nmaxSessionTimeout=9000\nsnapCount=50\nsnapSizeLimitInKb=2048\npreAllocSize=512\nautopurge.snapRetainCount=5\n4lw.commands.whitelist=ruok, srvr\n")
	require.NoError(t, err)
	require.Empty(t, warnings)
	require.Equal(t, "[::1]:1", cfg.Client)
	require.Equal(t, "127.0.0.1:8080", cfg.Admin, "not for everybody, unless it is said")
	require.Equal(t, []int{-1, 7, 9, 1 << 20, 50, 2048, 512, 5}, []int{cfg.PerAddress, cfg.Total, cfg.Outstanding, cfg.MaxFrame, cfg.SnapEvery, cfg.SnapKiB, cfg.PreallocKiB, cfg.KeepSnapshots})
	require.Equal(t, []time.Duration{0, 9 * time.Second}, []time.Duration{cfg.MinSession, cfg.MaxSession})
	require.Equal(t, []string{"ruok", "srvr"}, cfg.Words)
}

func TestTheClientsAddressMayBeInTheServersLine(t *testing.T) {
	cfg, _, err := build(t, "dataDir=/d\nmyid=1\nserver.1=a:1:2;127.0.0.1:3\nserver.2=b:1:2\n")
	require.NoError(t, err)
	require.Equal(t, "127.0.0.1:3", cfg.Client)
}

func TestWarningsNameTheLine(t *testing.T) {
	_, warnings, err := build(t, "dataDir=/d\n\ncolor=red\ndataLogDir=/e\npeerType=observer\nforceSync=no\nautopurge.purgeInterval=1\n4lw.commands.whitelist=srvr,kill\n")
	require.NoError(t, err)
	require.Equal(t, []string{
		"zoo.cfg:3: color: there is no such setting; it is ignored",
		"zoo.cfg:4: dataLogDir: log and snapshots are both in the dataDir",
		"zoo.cfg:5: peerType: the role is part of the server's line",
		"zoo.cfg:6: forceSync: a write is always synced before it is acknowledged",
		"zoo.cfg:8: 4lw.commands.whitelist: there is no four-letter word kill",
	}, warnings)
}

// Every setting that suites and people write is known, and most of them do something. What is
// not done is said, above all where it is about who may connect.
func TestSettingsOfAZooKeeper(t *testing.T) {
	a, err := testcert.New()
	require.NoError(t, err)
	both, err := a.IssuePEM("server")
	require.NoError(t, err)
	key, trust := filepath.Join(t.TempDir(), "key.pem"), filepath.Join(t.TempDir(), "trust.pem")
	require.NoError(t, os.WriteFile(key, both, 0o600))
	require.NoError(t, os.WriteFile(trust, a.PEM(), 0o600))
	members := filepath.Join(t.TempDir(), "zoo.cfg.dynamic")
	require.NoError(t, os.WriteFile(members, []byte("server.3=c:1:2:observer;4\n"), 0o600))
	name := filepath.Join(t.TempDir(), "zoo.cfg")
	require.NoError(t, os.WriteFile(name, []byte(strings.NewReplacer("KEY", key, "TRUST", trust, "MEMBERS", members).Replace(`
dataDir=/d
myid=1
clientPort=2181
clientPortAddress=127.0.0.1
tickTime=2000
initLimit=10
syncLimit=5
maxClientCnxns=60
minSessionTimeout=4000
maxSessionTimeout=40000
server.1=a:1:2
server.2=b:1:2
group.1=1:2
weight.1=2
weight.2=1
peerType=participant
standaloneEnabled=false
reconfigEnabled=true
dynamicConfigFile=MEMBERS
skipACL=yes
4lw.commands.whitelist=*
admin.enableServer=false
admin.serverPort=8080
localSessionsEnabled=true
localSessionsUpgradingEnabled=true
readonlymode.enabled=true
autopurge.snapRetainCount=3
autopurge.purgeInterval=1
snapCount=100000
secureClientPort=2281
ssl.keyStore.location=KEY
ssl.keyStore.type=PEM
ssl.trustStore.location=TRUST
ssl.trustStore.type=PEM
ssl.clientAuth=want
serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
extendedTypesEnabled=true
znode.container.checkIntervalMs=1000
znode.container.maxNeverUsedIntervalMs=300000
superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=
quorumListenOnAllIPs=true
`)), 0o600))
	settings, err := zoocfg.ReadFile(name)
	require.NoError(t, err)
	cfg, warnings, err := zoocfg.Build(settings)
	require.NoError(t, err)
	require.Empty(t, warnings)
	require.Len(t, cfg.Ensemble.Members(), 3)
	require.Equal(t, []bool{true, true, true}, []bool{cfg.ReadOnly, cfg.LocalSessions, cfg.UpgradeSessions})
	require.Equal(t, []time.Duration{time.Second, 5 * time.Minute}, []time.Duration{cfg.ContainerCheck, cfg.NeverUsed})

	for text, said := range map[string]string{
		"ssl.keyStore.password=x":               "files in PEM are read without a password",
		"ssl.quorum.trustStore.passwordPath=/x": "files in PEM are read without a password",
		"enforce.auth.schemes=digest":           "ignored without enforce.auth.enabled=true, as in ZooKeeper",
		"zookeeper.forceSync=no":                "a write is always synced before it is acknowledged",
		"leaderServes=no":                       "a leader serves clients like the others",
		"metricsProvider.className=a.b.C":       "metrics are at the admin endpoint: admin.enableServer, then /metrics",
		"superUser.1=x":                         "there is no such setting; it is ignored",
		"autopurge.snapRetainCount=1":           "1 is below the minimum; 3 is used",
		"server.1=a:1:2|b:1:2":                  "multiple addresses are not supported; only the first is used",
		"ssl.crl=false":                         "",
		"nio.numSelectorThreads=4":              "",
		"quorum.auth.enableSasl=false":          "",
		"ssl.authProvider=x509":                 "",
	} {
		_, warnings, err := build(t, "dataDir=/d\nclientPort=1\n"+text)
		require.NoError(t, err)
		if said == "" {
			require.Empty(t, warnings, text)
			continue
		}
		key, _, _ := strings.Cut(strings.TrimPrefix(text, "zookeeper."), "=")
		require.Equal(t, []string{"zoo.cfg:3: " + key + ": " + said}, warnings)
	}
}

func TestBadSettingsAreRefused(t *testing.T) {
	for text, sentence := range map[string]string{
		"tickTime=fast":                                   `zoo.cfg:1: tickTime=fast: it must be a number, and at least 1`,
		"\ntickTime=0":                                    `zoo.cfg:2: tickTime=0: it must be a number, and at least 1`,
		"initLimit=99999999999":                           `zoo.cfg:1: initLimit=99999999999: it must be a number, and at least 0`,
		"clientPort=70000":                                `zoo.cfg:1: clientPort=70000: a port is a number from 0 to 65535`,
		"sslQuorum=maybe":                                 `zoo.cfg:1: sslQuorum=maybe: it must be true or false`,
		"superDigest=super":                               `zoo.cfg:1: superDigest=super: it must be USER:HASH`,
		"clientPort=3\nserver.1=a:1:2;4":                  `zoo.cfg:1: clientPort=3: it differs from the client address 4 in server.1; remove one of the two`,
		`tickTime=\u001b[2J`:                              `zoo.cfg:1: tickTime="\x1b[2J": it must be a number, and at least 1`,
		`server.1=a:1:2\nserver.2=b:1:2`:                  `zoo.cfg:1: server.1="a:1:2\nserver.2=b:1:2": it contains a line break`,
		"dataDir=":                                        `zoo.cfg:1: dataDir=: it must not be empty`,
		"myid=-2":                                         `zoo.cfg:1: myid=-2: an id is a number from 0 to 1073741823`,
		"server.1=a:1":                                    `zoo.cfg:1: quorum: "server.1=a:1": it must say host:quorumPort:electionPort, and may add :participant or :observer and ;clientPort`,
		"server.1=a:1:2\nserver.2=b:1:2":                  `zoo.cfg:1: which of the servers is this? There is no file myid in the dataDir, and no --id`,
		"secureClientPort=1":                              `zoo.cfg:1: secureClientPort=1: ssl.keyStore.location (for servers ssl.quorum.keyStore.location) must name a PEM file with certificate and key`,
		"ssl.keyStore.type=JKS\nsecureClientPort=1":       `zoo.cfg:1: ssl.keyStore.type=JKS: only PEM files can be read here: certificate and key in one file`,
		"secureClientPort=1\nssl.keyStore.location=/none": `zoo.cfg:2: ssl.keyStore.location=/none: open /none: no such file or directory`,
	} {
		_, _, err := build(t, text)
		require.EqualError(t, err, sentence, text)
	}
	_, err := zoocfg.Parse("zoo.cfg", "tickTime=1\ndataDir=C:\\users\n")
	require.ErrorContains(t, err, `zoo.cfg:2: \u must be followed by four hexadecimal digits`)
	_, err = zoocfg.ReadFile("/none/zoo.cfg")
	require.ErrorContains(t, err, "/none/zoo.cfg")
}

func TestCertificates(t *testing.T) {
	a, err := testcert.New()
	require.NoError(t, err)
	both, err := a.IssuePEM("server")
	require.NoError(t, err)
	dir := t.TempDir()
	key, trust := filepath.Join(dir, "server.pem"), filepath.Join(dir, "ca.pem")
	require.NoError(t, os.WriteFile(key, both, 0o600))
	require.NoError(t, os.WriteFile(trust, a.PEM(), 0o600))
	secure := "dataDir=/d\nsecureClientPort=1\nssl.keyStore.location=" + key + "\n"
	cfg, _, err := build(t, secure+"ssl.trustStore.location="+trust+"\nsslQuorum=true\nssl.quorum.keyStore.location="+key+"\nssl.quorum.trustStore.location="+trust+"\n")
	require.NoError(t, err)
	require.Equal(t, tls.RequireAndVerifyClientCert, cfg.ClientTLS.ClientAuth, "unless it is said otherwise")
	require.NotNil(t, cfg.PeerTLS.RootCAs)
	_, _, err = build(t, secure)
	require.ErrorContains(t, err, "zoo.cfg:3: ssl.keyStore.location="+key+": without a trustStore.location no client certificate can be verified")
	require.False(t, cfg.AnyPeerName)
	cfg, _, err = build(t, "dataDir=/d\nclientPort=1\nssl.quorum.hostnameVerification=false\n")
	require.NoError(t, err)
	require.True(t, cfg.AnyPeerName)
	cfg, _, err = build(t, secure+"ssl.clientAuth=none\n")
	require.NoError(t, err)
	require.Equal(t, tls.NoClientCert, cfg.ClientTLS.ClientAuth)
	_, _, err = build(t, secure+"ssl.trustStore.location="+key+"x\n")
	require.ErrorContains(t, err, "zoo.cfg:4: ")
	_, _, err = build(t, secure+"ssl.clientAuth=perhaps\n")
	require.EqualError(t, err, "zoo.cfg:4: ssl.clientAuth=perhaps: it must be need, want or none")
}
