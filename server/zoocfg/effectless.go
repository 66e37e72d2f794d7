package zoocfg

import "strings"

// effectless is every setting that a ZooKeeper has and this server safely takes without doing
// anything: an empty text if nobody will miss it, else what is said. A key that ends in a
// point stands for all that begin with it.
var effectless = map[string]string{
	"dynamicConfigFile": "", // ReadFile follows it
	"serverCnxnFactory": "", "clientPortListenBacklog": "", "electionAlg": "", "fsync.warningthresholdms": "", "jute.maxbuffer.extrasize": "",
	"electionPortBindRetry": "", "nio.": "", "netty.": "", "commitProcessor.": "", "admin.idleTimeout": "",
	"jvm.pause.": "", "multiAddress.": "", "quorum.cnxn.threads.size": "", "connectToLearnerMasterLimit": "", "tcpKeepAlive": "",
	"oraclePath":              "there is no oracle: two servers need each other for a quorum",
	"autopurge.purgeInterval": "", // old snapshots and logs are always deleted
	"syncEnabled":             "", // observers always keep a log
	"emulate353TTLNodes":      "", // is about files of an older ZooKeeper
	"digest.enabled":          "", // it always is
	"forceSync":               "a write is always synced before it is acknowledged",
	"peerType":                "the role is part of the server's line",
	"leaderServes":            "a leader serves clients like the others",
	"maxBatchSize":            "all pending writes share one sync",
	"flushDelay":              "a write never waits for a batch to fill",
	"cnxTimeout":              "a server that cannot be reached is dialed again after two ticks",
	"observerMasterPort":      "observers learn from the leader only",
	"snapshot.trust.empty":    "a log without its snapshot counts as corruption",
	"audit.":                  "there is no audit log",
	"metricsProvider.":        "metrics are at the admin endpoint: admin.enableServer, then /metrics",

	"allowSaslFailedClients": "a client whose SASL login fails is always disconnected",

	"ssl.hostnameVerification": "", // is about whom a client reaches
	"ssl.keyStore.":            passwords, "ssl.trustStore.": passwords, "ssl.quorum.keyStore.": passwords, "ssl.quorum.trustStore.": passwords,
	"ssl.handshakeDetectionTimeoutMillis": "", "ssl.quorum.handshakeDetectionTimeoutMillis": "", "sslQuorumReloadCertFiles": "files are read at the start only",
	"client.portUnification": onePort, "portUnification": onePort,
}

const (
	passwords = "files in PEM are read without a password"
	onePort   = "TLS needs its own port"
)

// without says what is said of a setting without effect; known is false if it is none.
func without(s Setting) (why string, known bool) {
	why, known = effectless[s.Key]
	for at := len(s.Key); !known && at > 0; {
		if at = strings.LastIndexByte(s.Key[:at], '.'); at > 0 {
			why, known = effectless[s.Key[:at+1]]
		}
	}
	usual := map[string]string{"forceSync": "yes", "peerType": "participant", "leaderServes": "yes"}
	if s.Value == usual[s.Key] && s.Value != "" || isOff(s.Value) && s.Key != "forceSync" && s.Key != "leaderServes" {
		why = ""
	}
	return why, known
}
