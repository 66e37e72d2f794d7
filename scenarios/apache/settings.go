package apache

import (
	_ "embed"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// The ports of a server.
const (
	ClientPort   net.Port = 2181
	quorumPort   net.Port = 2888
	electionPort net.Port = 3888
	masterPort   net.Port = 2191 // of a follower, for observers
)

// root is where a server finds its disk.
const root = "/simdisk"

// Args returns the command line of a server. It is the same for all servers and plans, so that they share one class-data archive.
//
// Most of a server's code runs once, so compiling it does not pay. The interpreter touches each shadow page of the stack on
// every call, so it gets the fewest that the JVM accepts.
func Args(java, classPath string) []string {
	return []string{
		java, "-Xint", "-Xmx64m", "-Xss512k", abi.FewestShadowPages, "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote",
		"-XX:VMOptionsFile=" + root + "/jvm.options", "-cp", classPath,
		"org.apache.zookeeper.server.quorum.QuorumPeerMain", root + "/zoo.cfg",
	}
}

// Settings are those of an ensemble. A zero value is ZooKeeper's default.
type Settings struct {
	Release              string // empty if it is not known
	Hosts                []string
	Tick                 time.Duration
	InitLimit, SyncLimit int
	SnapCount            int
	CommitLogCount       int
	ContainerCheck       time.Duration
	Purge                bool // each start removes all but three snapshots and their logs
	Rules                engine.Rules
	// MinSession and MaxSession limit the session timeouts that the servers grant.
	MinSession, MaxSession time.Duration
	// ListsLeaves makes an audit ask for the children of nodes that have none, which doubles its cost. It is for plans that may be stored ones.
	ListsLeaves bool
	// FixedBoots makes all restarts of a server alike until it uses its State or the network.
	FixedBoots bool

	// FirstRelease, if set, is the previous version of the servers, on which they start.
	FirstRelease string
	// UpgradesAtRestart is for a plan without a deploy, in which any restart upgrades a server.
	UpgradesAtRestart bool
	// Observers are the last of the Hosts. Spares are those before them, and no members at first.
	Observers, Spares int
	// ObserverMasters makes all observers but the first learn from a follower instead of the leader.
	ObserverMasters bool
	// Reconfig lets clients change the members, which are then named as HostPrefix says.
	Reconfig bool

	SkipACL, ReadOnly, LocalSessions, UpgradeSessions bool
}

// HostPrefix and the id of a server are its name in a reconfiguration.
const HostPrefix = "server-"

// State returns the first path that a starting server reads and that may change during a run.
func (s Settings) State() string {
	if s.Reconfig {
		return root + "/zoo.cfg"
	}
	return root + "/" + dataDir
}

func (s Settings) voters() int { return len(s.Hosts) - s.Observers - s.Spares }

// memberLines returns the first members as a server knows them. A spare lists itself too, as an observer.
func (s Settings) memberLines(server int) (lines string) {
	for id := 1; id <= len(s.Hosts); id++ {
		if id <= s.voters() {
			lines += s.memberLine(id, quorum.Participant) + "\n"
		} else if id > s.voters()+s.Spares || id == server {
			lines += s.memberLine(id, quorum.Observer) + "\n"
		}
	}
	return lines
}

func (s Settings) memberLine(id int, role quorum.Role) string {
	if s.Reconfig {
		return fmt.Sprintf("server.%d=%s%[1]d:%[3]d:%d:%s;%d", id, HostPrefix, quorumPort, electionPort, role, ClientPort)
	}
	line := fmt.Sprintf("server.%d=%s:%d:%d", id, s.Hosts[id-1], quorumPort, electionPort)
	if role == quorum.Observer {
		line += ":observer"
	}
	return line
}

// Each release has one of three loggers. All write "LEVEL Class - message", without a time: the history has that.
const (
	simpleLogger = `-Dorg.slf4j.simpleLogger.showShortLogName=true
-Dorg.slf4j.simpleLogger.showThreadName=false
-Dorg.slf4j.simpleLogger.cacheOutputStream=true
`
)

var (
	//go:embed log4j.properties
	log4j string
	//go:embed logback.xml
	logback string
)

// levels keep the log to elections, synchronization and errors. The rest is settings, and a stack trace for each broken connection.
var levels = []struct{ class, level string }{
	{"", "warn"}, {".server.quorum", "info"}, {".server.quorum.QuorumPeerConfig", "warn"}, {".server.quorum.CommitProcessor", "warn"},
	{".server.quorum.QuorumCnxManager", "error"}, {".server.NIOServerCnxn", "error"},
}

type file struct{ name, content string }

// files returns what is on the disk of a server before its first start.
func (s Settings) files(server int) []file {
	return []file{{"myid", strconv.Itoa(server)}, {"zoo.cfg", s.config(server)}, {"jvm.options", s.options()}, {"log4j.properties", log4j}, {"logback.xml", logback}}
}

// Files returns the files of a server that no Observer follows, by name. It is a quorum peer even if it is alone.
func (s Settings) Files(id string) map[string]string {
	all, limits := map[string]string{}, s.sessionLines()
	s.MinSession, s.MaxSession = 0, 0 // stored plans have those lines last
	for _, f := range s.files(0) {
		all[f.name] = f.content
	}
	all["myid"] = id
	all["zoo.cfg"] += "standaloneEnabled=false\n" + limits
	return all
}

func (s Settings) config(server int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "dataDir=%s\nclientPort=%d\n", root, ClientPort)
	fmt.Fprintf(&b, "tickTime=%d\ninitLimit=%d\nsyncLimit=%d\n", s.Tick.Milliseconds(), s.InitLimit, s.SyncLimit)
	b.WriteString("admin.enableServer=false\nextendedTypesEnabled=true\nmaxClientCnxns=0\npreAllocSize=16\n")
	// Nothing reads the metrics, and keeping them takes a sixth of a run.
	b.WriteString("metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider\n")
	if s.SnapCount > 0 {
		fmt.Fprintf(&b, "snapCount=%d\n", s.SnapCount)
	}
	if s.Purge { // the interval is in hours, but the first purge is at once
		b.WriteString("autopurge.purgeInterval=1\nautopurge.snapRetainCount=3\n")
	}
	if s.CommitLogCount > 0 {
		fmt.Fprintf(&b, "commitLogCount=%d\n", s.CommitLogCount)
	}
	// ZooKeeper raises a count below 500. What a small one leads to, a DIFF from several log files, also needs these
	// to be small beside the snapshot, which with our trees they never are. A factor of 0 lifts that limit.
	if s.CommitLogCount > 0 && !s.Rules.SnapshotSizeLimit {
		b.WriteString("snapshotSizeFactor=0\n")
	}
	return b.String() + s.sessionLines() + s.modeLines(server) + s.memberLines(server)
}

func (s Settings) sessionLines() (lines string) {
	if s.MinSession > 0 {
		lines = fmt.Sprintf("minSessionTimeout=%d\n", s.MinSession.Milliseconds())
	}
	if s.MaxSession > 0 {
		lines += fmt.Sprintf("maxSessionTimeout=%d\n", s.MaxSession.Milliseconds())
	}
	return lines
}

func (s Settings) modeLines(server int) (lines string) {
	add := func(on bool, line string) {
		if on {
			lines += line + "\n"
		}
	}
	add(s.Reconfig, "reconfigEnabled=true")
	add(s.SkipACL, "skipACL=yes")
	add(s.LocalSessions, "localSessionsEnabled=true")
	add(s.UpgradeSessions, "localSessionsUpgradingEnabled=true")
	add(s.ObserverMasters && s.Observers > 1 && server != len(s.Hosts)-s.Observers+1, fmt.Sprint("observerMasterPort=", masterPort))
	return lines
}

func (s Settings) options() string {
	var b strings.Builder
	b.WriteString(simpleLogger)
	for _, l := range levels {
		fmt.Fprintf(&b, "-Dorg.slf4j.simpleLogger.log.org.apache.zookeeper%s=%s\n", l.class, l.level)
	}
	fmt.Fprintf(&b, "-Dlog4j.configuration=file:%[1]s/log4j.properties\n-Dlogback.configurationFile=%[1]s/logback.xml\n", root)
	b.WriteString("-Dzookeeper.jmx.log4j.disable=true\n")
	if s.Rules.LeanJVM { // few runs fill this young generation; after a restore, a collection copies each page that it touches
		b.WriteString("-Xms112m\n-Xmx112m\n-Xmn64m\n")
	}
	if s.ReadOnly { // that class logs when the mode begins
		b.WriteString("-Dreadonlymode.enabled=true\n-Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.server.ZooKeeperServer=info\n")
	}
	if s.ContainerCheck > 0 {
		fmt.Fprintf(&b, "-Dznode.container.checkIntervalMs=%d\n", s.ContainerCheck.Milliseconds())
	}
	return b.String()
}
