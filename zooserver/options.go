package zooserver

import (
	"crypto/tls"
	"log/slog"
	"time"

	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

// Option changes what is started.
type Option func(*settings)

type settings struct {
	servers   int
	inMemory  bool
	configure []func(*server.Config)
}

// Servers makes an ensemble of n servers; without it there is one, which stands alone.
func Servers(n int) Option { return func(s *settings) { s.servers = n } }

// InMemory makes clients connect within the process, through Ensemble.Dial: no port of the
// machine is used. Addrs are then names that only Dial knows, on which nobody listens.
func InMemory() Option { return func(s *settings) { s.inMemory = true } }

// Tick is ZooKeeper's tickTime: sessions expire at multiples of it. Without it a tick is 100 ms.
// A server that is silent for 50 ticks is given up by the others (syncLimit); that is long
// because machines that run tests are busy.
func Tick(d time.Duration) Option { return Configure(func(c *server.Config) { c.Tick = d }) }

// TLS makes clients speak TLS, and no other.
func TLS(cfg *tls.Config) Option {
	return Configure(func(c *server.Config) {
		c.SecureClient, c.Client, c.ClientTLS = c.Client, "", cfg
	})
}

// Version selects the ZooKeeper release that the servers behave like: "3.8", "3.9", "3.10", or one of their
// releases, such as "3.8.4". The default is 3.8.8.
func Version(v string) Option {
	return Configure(func(c *server.Config) { c.Version = wire.Version(v) })
}

// SASLUsers lets clients authenticate with SASL DIGEST-MD5, and enables the ACL scheme sasl. The
// map holds passwords by user name; zoocfg.ReadJAAS reads one from a JAAS file.
func SASLUsers(passwords map[string]string) Option {
	return Configure(func(c *server.Config) { c.SASLUsers = passwords })
}

// Import starts the servers from the znodes in a data directory of Apache ZooKeeper, which is only
// read. dataLogDir is empty if the transaction logs are in dataDir, and "none" accepts a snapshot
// whose log is missing. Ephemeral nodes are left out.
func Import(dataDir, dataLogDir string) Option {
	return Configure(func(c *server.Config) { c.Import, c.ImportLog = dataDir, dataLogDir })
}

// Log takes what the servers have to say. Without it nobody does.
func Log(l *slog.Logger) Option { return Configure(func(c *server.Config) { c.Log = l }) }

// Configure changes the configuration of each server before it starts, for what has no option
// of its own.
func Configure(change func(*server.Config)) Option {
	return func(s *settings) { s.configure = append(s.configure, change) }
}

// base is what a test wants: sessions as long as clients ask for, all four-letter words, and
// no limit on what comes from one address.
func base() server.Config {
	return server.Config{
		Tick: 100 * time.Millisecond, InitLimit: 100, SyncLimit: 50,
		MinSession: time.Millisecond, MaxSession: time.Hour,
		PreallocKiB: 64, PerAddress: -1, Words: []string{"*"},
	}
}
