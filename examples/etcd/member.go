package etcd

import (
	"fmt"
	"net"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest"
)

const (
	clientPort = "2379"
	peerPort   = "2380"
)

// The simulated disk is in memory, and each member preallocates two segments of 64 MB by default.
// Small segments also make short runs rotate the log.
func init() {
	if guest.Exact {
		wal.SegmentSizeBytes = 32 << 10
	}
}

// member runs one etcd server until the run ends or the server stops itself.
func member(p *zootest.Process) {
	e, err := embed.StartEtcd(config(p))
	if err != nil {
		p.Printf("etcd did not start: %v", err)
		return
	}
	defer e.Close()
	// etcd announces a new leader, but not that it has none.
	poll := time.NewTicker(100 * time.Millisecond)
	defer poll.Stop()
	var led uint64 // the term in which this member leads, or 0
	for {
		changed := e.Server.LeaderChangedNotify()
		switch leads, term := e.Server.Leader() == e.Server.MemberID(), e.Server.Term(); {
		case leads && term != led:
			led = term
			p.Leads(term)
		case !leads && led != 0:
			led = 0
			p.Follows()
		}
		select {
		case <-changed:
		case <-poll.C:
		case err := <-e.Err():
			p.Printf("etcd failed: %v", err)
			return
		case <-e.Server.StopNotify():
			return
		case <-p.Context().Done():
			return
		}
	}
}

// config keeps etcd's election timing. It lowers the thresholds of snapshots, compaction batches and progress
// notifications, so that a run of a few hundred writes reaches them.
func config(p *zootest.Process) *embed.Config {
	c := embed.NewConfig()
	c.Name, c.Dir = memberName(p.Instance()), filepath.Join(p.Dir(), "etcd")
	c.ListenPeerUrls, c.AdvertisePeerUrls = urls(p.Host(), peerPort), urls(p.Host(), peerPort)
	c.ListenClientUrls, c.AdvertiseClientUrls = urls(p.Host(), clientPort), urls(p.Host(), clientPort)
	var peers []string
	for i, host := range p.HostsOf(memberRole) {
		peers = append(peers, memberName(i+1)+"="+urls(host, peerPort)[0].String())
	}
	c.InitialCluster = strings.Join(peers, ",")
	c.SnapshotCount, c.SnapshotCatchUpEntries = 50, 20
	c.CompactionBatchLimit = 10
	c.WatchProgressNotifyInterval = 500 * time.Millisecond
	c.EnableGRPCGateway = false
	c.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger(p))
	return c
}

func memberName(instance int) string { return fmt.Sprint(memberRole, instance) }

func urls(host, port string) []url.URL {
	return []url.URL{{Scheme: "http", Host: net.JoinHostPort(host, port)}}
}

// logger writes warnings and errors to the history, which adds the virtual time.
func logger(p *zootest.Process) *zap.Logger {
	encoder := zapcore.NewConsoleEncoder(zapcore.EncoderConfig{
		MessageKey: "message", LevelKey: "level", EncodeLevel: zapcore.LowercaseLevelEncoder,
		EncodeDuration: zapcore.StringDurationEncoder, EncodeTime: zapcore.RFC3339NanoTimeEncoder,
	})
	return zap.New(zapcore.NewCore(encoder, zapcore.AddSync(p.Output()), zapcore.WarnLevel))
}
