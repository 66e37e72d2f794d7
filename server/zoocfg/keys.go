package zoocfg

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/server/status"
	"github.com/zoobreak/zoobreak/wire"
)

// keys is every setting that has an effect.
var keys = map[string]func(*builder, Setting) error{
	"dataDir":                   text(func(b *builder) *string { return &b.cfg.Dir }),
	"dataLogDir":                dataLogDir,
	"tickTime":                  millis(func(b *builder) *time.Duration { return &b.cfg.Tick }, 1),
	"minSessionTimeout":         minSessionTimeout,
	"maxSessionTimeout":         millis(func(b *builder) *time.Duration { return &b.cfg.MaxSession }, -1),
	"initLimit":                 number(func(b *builder) *int { return &b.cfg.InitLimit }, 0),
	"syncLimit":                 number(func(b *builder) *int { return &b.cfg.SyncLimit }, 0),
	"snapCount":                 raised(func(b *builder) *int { return &b.cfg.SnapEvery }, 2),
	"snapSizeLimitInKb":         limit(func(b *builder) *int { return &b.cfg.SnapKiB }),
	"preAllocSize":              number(func(b *builder) *int { return &b.cfg.PreallocKiB }, 1),
	"autopurge.snapRetainCount": raised(func(b *builder) *int { return &b.cfg.KeepSnapshots }, 3),
	"jute.maxbuffer":            number(func(b *builder) *int { return &b.cfg.MaxFrame }, 1024),
	"maxClientCnxns":            limit(func(b *builder) *int { return &b.cfg.PerAddress }),
	"maxCnxns":                  limit(func(b *builder) *int { return &b.cfg.Total }),
	"globalOutstandingLimit":    limit(func(b *builder) *int { return &b.cfg.Outstanding }),

	"multiRead.maxOps":           whole(func(b *builder) *Setting { return &b.multiReadOps }),
	"multiRead.maxResponseBytes": whole(func(b *builder) *Setting { return &b.multiReadBytes }),

	"extendedTypesEnabled":                     yes(func(b *builder) *bool { return &b.cfg.ExtendedTypes }),
	"enforceQuota":                             yes(func(b *builder) *bool { return &b.cfg.EnforceQuota }),
	"skipACL":                                  yes(func(b *builder) *bool { return &b.cfg.SkipACL }),
	"reconfigEnabled":                          yes(func(b *builder) *bool { return &b.cfg.ReconfigEnabled }),
	"readonlymode.enabled":                     yes(func(b *builder) *bool { return &b.cfg.ReadOnly }),
	"localSessionsEnabled":                     yes(func(b *builder) *bool { return &b.cfg.LocalSessions }),
	"localSessionsUpgradingEnabled":            yes(func(b *builder) *bool { return &b.cfg.UpgradeSessions }),
	"znode.container.checkIntervalMs":          millis(func(b *builder) *time.Duration { return &b.cfg.ContainerCheck }, 1),
	"znode.container.maxNeverUsedIntervalMs":   whole(func(b *builder) *Setting { return &b.neverUsed }),
	"standaloneEnabled":                        no(func(b *builder) *bool { return &b.cfg.NeverAlone }),
	"superDigest":                              superDigest,
	"X509AuthenticationProvider.superUser":     text(func(b *builder) *string { return &b.cfg.SuperSubject }),
	"DigestAuthenticationProvider.superDigest": superDigest,

	"zookeeperVersion":                version,
	"importDir":                       text(func(b *builder) *string { return &b.cfg.Import }),
	"importLogDir":                    text(func(b *builder) *string { return &b.cfg.ImportLog }),
	"jaas":                            whole(func(b *builder) *Setting { return &b.jaas }),
	"java.security.auth.login.config": whole(func(b *builder) *Setting { return &b.jaas }),
	"sasl.serverconfig":               text(func(b *builder) *string { return &b.jaasSection }),
	"superUser":                       text(func(b *builder) *string { return &b.cfg.SASLSuperUser }),

	"sessionRequireClientSASLAuth": requireSASL,
	"enforce.auth.enabled":         enforceAuth,
	"enforce.auth.schemes":         whole(func(b *builder) *Setting { return &b.login.schemes }),

	"clientPort":              whole(func(b *builder) *Setting { return &b.client }),
	"clientPortAddress":       whole(func(b *builder) *Setting { return &b.clientHost }),
	"secureClientPort":        whole(func(b *builder) *Setting { return &b.secure }),
	"secureClientPortAddress": whole(func(b *builder) *Setting { return &b.secureHost }),
	"quorumListenOnAllIPs":    yes(func(b *builder) *bool { return &b.cfg.AllAddresses }),
	"admin.enableServer":      yes(func(b *builder) *bool { return &b.adminOn }),
	"admin.serverPort":        whole(func(b *builder) *Setting { return &b.adminPort }),
	"admin.serverAddress":     whole(func(b *builder) *Setting { return &b.adminHost }),
	"myid":                    whole(func(b *builder) *Setting { return &b.id }),
	"4lw.commands.whitelist":  whitelist,

	"sslQuorum":                       yes(func(b *builder) *bool { return &b.sslQuorum }),
	"ssl.keyStore.location":           whole(func(b *builder) *Setting { return &b.client509.key }),
	"ssl.trustStore.location":         whole(func(b *builder) *Setting { return &b.client509.trust }),
	"ssl.clientAuth":                  whole(func(b *builder) *Setting { return &b.client509.auth }),
	"ssl.keyStore.type":               whole(func(b *builder) *Setting { return &b.client509.keyType }),
	"ssl.trustStore.type":             whole(func(b *builder) *Setting { return &b.client509.trustType }),
	"ssl.quorum.keyStore.location":    whole(func(b *builder) *Setting { return &b.quorum509.key }),
	"ssl.quorum.trustStore.location":  whole(func(b *builder) *Setting { return &b.quorum509.trust }),
	"ssl.quorum.clientAuth":           whole(func(b *builder) *Setting { return &b.quorum509.auth }),
	"ssl.quorum.keyStore.type":        whole(func(b *builder) *Setting { return &b.quorum509.keyType }),
	"ssl.quorum.hostnameVerification": yes(func(b *builder) *bool { return &b.peerNames }),
	"ssl.quorum.trustStore.type":      whole(func(b *builder) *Setting { return &b.quorum509.trustType }),
}

func whole(at func(*builder) *Setting) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		*at(b) = s
		return nil
	}
}

func text(at func(*builder) *string) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		if *at(b) = s.Value; s.Value == "" {
			return s.wrong("it must not be empty")
		}
		return nil
	}
}

// decoded are the keys that ZooKeeper reads with Java's Integer.decode, for which a leading zero
// means octal. In all others it means nothing.
var decoded = []string{
	"jute.maxbuffer", "snapSizeLimitInKb", "maxCnxns", "znode.container.checkIntervalMs", "znode.container.maxNeverUsedIntervalMs",
	"multiRead.maxOps", "multiRead.maxResponseBytes",
}

func (s Setting) integer() (n int64, ok bool) {
	base := 10
	if slices.Contains(decoded, s.Key) || strings.HasPrefix(strings.ToLower(s.Value), "0x") {
		base = 0
	}
	n, err := strconv.ParseInt(s.Value, base, 64)
	return n, err == nil
}

func number(at func(*builder) *int, least int) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		n, ok := s.integer()
		if !ok || n < int64(least) || n > math.MaxInt32 {
			return s.wrong("it must be a number, and at least %d", least)
		}
		*at(b) = int(n)
		return nil
	}
}

// raised reads a number that ZooKeeper raises to a minimum instead of refusing it.
func raised(at func(*builder) *int, least int) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		if n, ok := s.integer(); ok && n < int64(least) {
			b.warn(s, fmt.Sprintf("%d is below the minimum; %d is used", n, least))
			*at(b) = least
			return nil
		}
		return number(at, least)(b, s)
	}
}

// limit reads a number for which 0 or less means no limit.
func limit(at func(*builder) *int) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		n, ok := s.integer()
		if !ok {
			return s.wrong("it must be a number")
		}
		if *at(b) = int(min(n, math.MaxInt32)); n <= 0 {
			*at(b) = -1
		}
		return nil
	}
}

// minSessionTimeout keeps an explicit 0 apart from the default, which server.Config writes as 0.
func minSessionTimeout(b *builder, s Setting) error {
	if n, ok := s.integer(); ok && n == 0 {
		s.Value = "1"
	}
	return millis(func(b *builder) *time.Duration { return &b.cfg.MinSession }, -1)(b, s)
}

// millis reads milliseconds. Where the least is -1, that means the default.
func millis(at func(*builder) *time.Duration, least int) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		var n int
		if err := number(func(*builder) *int { return &n }, least)(b, s); err != nil {
			return err
		}
		*at(b) = time.Duration(max(n, 0)) * time.Millisecond
		return nil
	}
}

func yes(at func(*builder) *bool) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		switch strings.ToLower(s.Value) {
		case "true", "yes":
			*at(b) = true
		case "false", "no":
			*at(b) = false
		default:
			return s.wrong("it must be true or false")
		}
		return nil
	}
}

// no is yes for a setting of which the other way around is told.
func no(at func(*builder) *bool) func(*builder, Setting) error {
	return func(b *builder, s Setting) error {
		err := yes(at)(b, s)
		*at(b) = !*at(b)
		return err
	}
}

func dataLogDir(b *builder, s Setting) error {
	b.cfg.ApacheLogDir = s.Value
	b.warn(s, "log and snapshots are both in the dataDir")
	return nil
}

func version(b *builder, s Setting) (err error) {
	if b.cfg.Version, err = wire.ParseVersion(s.Value); err != nil {
		return s.wrong("%v", err)
	}
	if note := wire.DescribeUnknown(s.Value); note != "" {
		b.warn(s, note)
	}
	return nil
}

func superDigest(b *builder, s Setting) error {
	if s.Value != "" && !strings.Contains(s.Value, ":") {
		return s.wrong("it must be USER:HASH")
	}
	b.cfg.SuperDigest = s.Value
	return nil
}

func whitelist(b *builder, s Setting) error {
	b.cfg.Words = []string{}
	for _, w := range strings.Split(s.Value, ",") {
		switch w = strings.TrimSpace(w); {
		case w == "":
		case w == "*" || status.Known(w):
			b.cfg.Words = append(b.cfg.Words, w)
		default:
			b.warn(s, "there is no four-letter word "+w)
		}
	}
	return nil
}
