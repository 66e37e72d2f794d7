package server

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"time"

	"github.com/zoobreak/zoobreak/disk/memdisk"
	"github.com/zoobreak/zoobreak/net/tcp"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/sasl"
	"github.com/zoobreak/zoobreak/server/faults"
	"github.com/zoobreak/zoobreak/server/status"
	"github.com/zoobreak/zoobreak/wire"
)

// Config is what a server is told. What is zero is ZooKeeper's default, unless said otherwise.
type Config struct {
	ID       node.ID        // 1, if there is no Ensemble
	Ensemble *quorum.Config // nil: this server alone
	File     string         // the zoo.cfg that a reconfig changes, as ZooKeeper does; empty: none
	Dir      string         // where it keeps its data; made if it is not there

	Client       string // where clients connect, such as "127.0.0.1:2181"; port 0 picks a free one
	SecureClient string // the same with TLS; empty: nowhere
	Admin        string // where metrics and commands are served over HTTP; empty: nowhere
	AllAddresses bool   // listen for other servers on all addresses, not only on the own one

	ClientTLS *tls.Config // for SecureClient
	PeerTLS   *tls.Config // between servers, both as a server and as a client; nil: no TLS

	AnyPeerName bool // certificates of servers need not be for where a server is

	Tick       time.Duration
	InitLimit  int           // ticks
	SyncLimit  int           // ticks
	MinSession time.Duration // 0: 2 ticks
	MaxSession time.Duration // 0: 20 ticks
	SnapEvery  int           // transactions between snapshots, at most
	SnapKiB    int           // bytes of them; 0: 4 GiB; negative: no limit

	KeepSnapshots int // with the logs behind the oldest of them
	PreallocKiB   int // room is made for so much of the log at a time; 0: 1024. ZooKeeper's default is 65536

	ExtendedTypes   bool          // TTL nodes may be made
	EnforceQuota    bool          // hard limits of quotas refuse writes
	SkipACL         bool          // everybody may do everything
	ReconfigEnabled bool          // members may be changed while the service runs
	NeverAlone      bool          // a single member is an ensemble too, that others can join
	ReadOnly        bool          // clients that ask for it may read while there is no leader
	LocalSessions   bool          // sessions begin as ones that this server alone knows
	UpgradeSessions bool          // and become global for their first ephemeral node
	NeverUsed       time.Duration // after which a container that never had a child is deleted; negative: never
	SuperDigest     string        // "user:hash" of the user whom ACLs do not restrict; empty: nobody
	SuperSubject    string        // of the certificate of who is, too, as ACLs of x509 name it
	ContainerCheck  time.Duration // between looks for containers and TTL nodes that are due

	Version wire.Version // which ZooKeeper release to behave like; empty: wire.DefaultVersion

	// Import is a dataDir of Apache ZooKeeper. A server without data starts from its znodes, and
	// never writes to it. ImportLog is that ZooKeeper's dataLogDir, if it has one.
	// Either may be None.
	Import, ImportLog string
	// ApacheLogDir is the dataLogDir of a zoo.cfg. The server only looks there for data that it has not imported.
	ApacheLogDir string

	// LoginSchemes requires each client to authenticate with one of these schemes, such as "digest" or "sasl".
	LoginSchemes []string

	// SASL with DIGEST-MD5. zoocfg.ReadJAAS reads the users from a JAAS file.
	SASLUsers     map[string]string // passwords by user name; nil: no client can authenticate
	SASLScheme    bool              // ACLs may use the scheme sasl even without SASLUsers
	SASLSuperUser string            // the SASL user whom ACLs do not restrict; empty: nobody

	// Limits. Negative is none.
	PerAddress  int // connections of clients from one address
	Total       int // connections of clients; 0 is none
	Outstanding int // requests of clients that wait, all together
	MaxFrame    int // bytes of a request

	// Limits of a multi with reads. Negative is none, as is the default before 3.8.8 and 3.9.7.
	MultiReadOps   int
	MultiReadBytes int64 // of data and names in its results

	Words []string // four-letter words that are answered; nil is srvr alone

	Log *slog.Logger // nil: nobody reads it

	// For servers within a test's process.
	Files   *memdisk.Files // where the data is kept instead of Dir
	Sockets tcp.Sockets    // where connections come from; nil: the machine
	Faults  *faults.Menu   // what is to go wrong; nil: there is nobody to ask
}

// sessionless is how long a connection may go without a session (A20).
const sessionless = 10 * time.Second

// complete puts the defaults in, or says what cannot be.
func (c Config) complete() (_ Config, err error) {
	if c.Version, err = wire.ParseVersion(string(c.Version)); err != nil {
		return c, fmt.Errorf("server: %w", err)
	}
	c.Version, c.Tick = cmp.Or(c.Version, wire.DefaultVersion), cmp.Or(c.Tick, 2*time.Second)
	c.InitLimit, c.SyncLimit = cmp.Or(c.InitLimit, 10), cmp.Or(c.SyncLimit, 5)
	c.MinSession, c.MaxSession = cmp.Or(c.MinSession, 2*c.Tick), cmp.Or(c.MaxSession, 20*c.Tick)
	c.SnapEvery, c.PreallocKiB = cmp.Or(c.SnapEvery, 100_000), cmp.Or(c.PreallocKiB, 1024)
	c.SnapKiB = cmp.Or(c.SnapKiB, 4<<20)
	c.PerAddress, c.Outstanding = cmp.Or(c.PerAddress, 60), cmp.Or(c.Outstanding, 1000)
	c.ContainerCheck = cmp.Or(c.ContainerCheck, time.Minute)
	c.MaxFrame = cmp.Or(c.MaxFrame, wire.MaxFrame)
	if c.Words == nil {
		c.Words = status.Default(c.ReadOnly)
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	return c.place()
}

func (c Config) place() (Config, error) {
	if c.Ensemble == nil {
		c.ID = cmp.Or(c.ID, 1)
	}
	switch {
	case c.Dir == "" && c.Files == nil:
		return c, errors.New("server: no data directory is set")
	case c.ImportLog != "" && c.Import == "":
		return c, errors.New("server: the directory with the logs to import is set, but not the one with the snapshots")
	case c.Client == "" && c.SecureClient == "":
		return c, errors.New("server: no client address is set")
	case c.SecureClient != "" && c.ClientTLS == nil:
		return c, errors.New("server: TLS is enabled for clients, but there is no certificate")
	case !c.ID.Valid():
		return c, fmt.Errorf("server: the id is %d; ids are 1 to %d", c.ID, quorum.MaxID)
	case c.MinSession > c.MaxSession:
		return c, fmt.Errorf("server: the shortest session timeout, %v, is longer than the longest, %v", c.MinSession, c.MaxSession)
	case c.Ensemble == nil:
		return c, nil
	}
	if !c.Ensemble.Has(c.ID) && !c.ReconfigEnabled {
		return c, fmt.Errorf("server: this is server %v, and the ensemble has no server.%v", c.ID, c.ID)
	}
	return c, nil
}

// alone reports whether there is no other server.
func (c *Config) alone() bool {
	return c.Ensemble == nil || len(c.Ensemble.Members()) == 1 && c.Ensemble.Has(c.ID) && !c.NeverAlone
}

// ensemble is that of the configuration, or this server's own.
func (c *Config) ensemble() *quorum.Config {
	if c.Ensemble == nil {
		return quorum.Simple(quorum.ID(c.ID))
	}
	return c.Ensemble
}

func (c *Config) nodeConfig() node.Config {
	return node.Config{
		ID: c.ID, Ensemble: c.ensemble(), Tick: c.Tick, InitLimit: c.InitLimit, SyncLimit: c.SyncLimit,
		MinSession: c.MinSession, MaxSession: c.MaxSession, SnapEvery: c.SnapEvery, SnapBytes: max(c.SnapKiB, 0) << 10, MaxFrame: c.MaxFrame,
		Standalone: c.alone(), NeverAlone: c.NeverAlone, ExtendedTypes: c.ExtendedTypes, EnforceQuota: c.EnforceQuota, SkipACL: c.SkipACL,
		X509: c.SecureClient != "", SuperSubject: c.SuperSubject,
		SuperDigest: c.SuperDigest, ReconfigEnabled: c.ReconfigEnabled, ContainerCheck: c.ContainerCheck,
		Version: c.Version, SASL: c.SASLScheme || c.SASLUsers != nil, SASLUsers: sasl.NewUsers(c.SASLUsers), SASLSuperUser: c.SASLSuperUser,
		Life:     uint16(rand.Uint32()),
		ReadOnly: c.ReadOnly, LocalSessions: c.LocalSessions, UpgradeSessions: c.UpgradeSessions, NeverUsed: c.NeverUsed,
		MultiReadOps: c.MultiReadOps, MultiReadBytes: c.MultiReadBytes, LoginSchemes: c.LoginSchemes,
	}
}
