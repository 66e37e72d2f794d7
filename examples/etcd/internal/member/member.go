package member

import (
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest"
	"go.etcd.io/etcd/server/v3/embed"
)

// RoleName is the name of the members' role.
const RoleName = "etcd"

// pollInterval bounds how late a member notices that it no longer leads, which etcd does not announce, or that it was replaced.
const pollInterval = 200 * time.Millisecond

// blankAfter is far longer than a member needs to commit its first entries.
const blankAfter = 20 * time.Second

// Role returns the role of count members. With reportKeys they record requests and each change of a key, which
// timelines and the checks of declarations need, carry out the faults of an operator, and sync received snapshots.
func Role(count int, reportKeys bool) zootest.Role {
	// etcd does not sync the directory of every file that it creates, so it gets the semantics of ext4.
	return zootest.Role{Name: RoleName, Count: count, Disk: true, SyncCommitsName: true, Run: func(p *zootest.Process) { run(p, reportKeys) }}
}

// run is one process of a member. It returns when the run ends, the server stops, or the member has been replaced.
func run(p *zootest.Process, reportKeys bool) {
	roster := RosterOf(p)
	// A removed member would stop again after each restart, and restarts are limited.
	for p.Running() && roster.isLeaving(p.Instance()) {
		time.Sleep(pollInterval)
	}
	generation := roster.generation(p.Instance())
	attempt := roster.attempts.Load()
	var won atomic.Uint64
	config, logger := newConfig(p, generation, attempt), noteElections(Logger(p), &won)
	var r recorder
	if reportKeys {
		r = recorder{truthOf(p), p}
		intercept(config, r.unary, r.stream)
		if !guest.RulesOf(p).EtcdSnapshotsUnsynced {
			logger = syncSnapshots(logger, p, config.Dir)
		}
	}
	config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger)
	e, err := embed.StartEtcd(config)
	if err != nil {
		p.Printf("etcd did not start: %v", err)
		return
	}
	// Close waits for peers and clients, and a process that exits does not.
	defer func() { go e.Close() }()
	roster.started(uint64(idOf(e)), p.Instance())
	if reportKeys {
		go r.follow(p, e)
		go r.attend(e)
		go formAgainIfBlank(p, e, roster, attempt)
	}
	serve(p, e, roster, &won, func() bool { return roster.generation(p.Instance()) != generation || roster.attempts.Load() != attempt })
}

// formAgainIfBlank does what an operator would if all members have crashed between creating their logs and writing the
// configuration: it starts them again with empty directories. etcd never recovers from that state, and the programs
// under test are not to blame. Nothing is lost, because such a cluster has not served a request.
func formAgainIfBlank(p *zootest.Process, e *embed.Etcd, roster *Roster, attempt int32) {
	for {
		select {
		case <-e.Server.ReadyNotify():
			roster.formed.Store(true)
			return
		case <-p.Context().Done():
			return
		case <-time.After(time.Second): // a member that has the configuration commits it at once
		}
		if e.Server.CommittedIndex() == 0 && roster.reportBlank(p.Instance(), len(p.HostsOf(RoleName)), attempt) {
			p.Printf("no member has the cluster's configuration; an operator starts all of them again with empty directories")
		}
	}
}

// serve reports when the member leads, until it must stop. Server.Term is that of the last applied entry, so a new leader
// has a predecessor's term until it reaches the one that it has won.
func serve(p *zootest.Process, e *embed.Etcd, roster *Roster, won *atomic.Uint64, replaced func() bool) {
	poll := time.NewTicker(pollInterval)
	defer poll.Stop()
	var led uint64 // the term in which this member leads, or 0
	for started := p.Elapsed(); !replaced(); {
		roster.blank[p.Instance()].Store(p.Elapsed()-started > blankAfter && e.Server.CommittedIndex() == 0)
		elected := e.Server.FirstCommitInTermNotify()
		switch leads, term := e.Server.Leader() == idOf(e), e.Server.Term(); {
		case leads && term != led && term == won.Load():
			led = term
			p.Leads(term)
		case !leads && led != 0:
			led = 0
			p.Follows()
		}
		select {
		case <-elected:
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
