package apache

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/wire"
)

// Observer follows the servers of one run.
type Observer struct {
	// OnReadOnly, if set, is called when a server without a quorum begins to accept sessions.
	OnReadOnly func(server int)

	settings  Settings
	report    func(server int, f history.Fact)
	servers   []*server
	order     order
	passwords map[wire.SessionID][]byte
	members   *quorum.Config // in force
	forgotten wire.Zxid      // the version of a later configuration, which a leader has forgotten
	aged      bool           // the files of the voters' first start have been written back
	hasLogger bool           // a server of the tested release has logged something
}

// server is what is known of one.
type server struct {
	id       int
	disk     *fs.Disk
	serving  bool               // since it last became leader or was synchronized, it has neither stopped nor begun an election
	restarts bool               // it has stopped, and its disk has not been looked at since
	accepted wire.Epoch         // the latest whose NEWLEADER it has acknowledged
	vote     vote               // for itself, in its latest election
	voters   []int              // the other servers that have voted for it there
	role     history.ServerRole // its latest
	relies   reliance
	durable  []wire.Zxid // its snapshots when its files were written back
	received received
	proposal proposal
	syncing  bool // it has received NEWLEADER, and has not reported its next state yet
	old      bool // it runs Settings.FirstRelease
	served   bool // ever
	changes  int  // how often it has stopped or taken a role
	unlisted bool // it has been started with a configuration that lacks it
}

// NewObserver returns an Observer, which reports facts as they happen.
func NewObserver(s Settings, report func(server int, f history.Fact)) *Observer {
	o := &Observer{settings: s, report: report, passwords: map[wire.SessionID][]byte{}}
	o.order = order{txns: map[wire.Zxid]tree.Txn{}, bases: map[wire.Epoch]wire.Zxid{}, claims: map[claim]wire.Zxid{}, configs: map[wire.Epoch]*quorum.Config{}, nodes: nodes{}}
	o.members = parseMembers([]byte(s.memberLines(0)))
	for i := range s.Hosts {
		o.servers = append(o.servers, &server{id: i + 1, old: s.FirstRelease != ""})
	}
	return o
}

// Install writes the settings of a server to its disk.
func (o *Observer) Install(server int, d *fs.Disk) {
	o.UseDisk(server, d)
	for _, f := range o.settings.files(server) {
		d.WriteFile(f.name, []byte(f.content), 0o644) // which cannot fail on an empty disk
	}
}

// UseDisk says where the files of a server are.
func (o *Observer) UseDisk(server int, d *fs.Disk) { o.servers[server-1].disk = d }

// Tap returns the tap of a connection that a server has accepted, or nil.
func (o *Observer) Tap(server int, port net.Port) socket.Tap {
	switch port {
	case quorumPort:
		return &quorumTap{observer: o, leader: server, feed: feed{observer: o, master: server}}
	case masterPort:
		return &masterTap{feed: feed{observer: o, master: server}}
	case ClientPort:
		return &clientTap{observer: o, server: server}
	}
	return nil
}

// Line takes a line of a server's log.
func (o *Observer) Line(server int, line string) {
	s := o.servers[server-1]
	o.hasLogger = o.hasLogger || !s.old && entryLine.MatchString(line)
	switch _, message, _ := strings.Cut(line, " - "); {
	case message == "LOOKING":
		o.inspectDisk(s)
		o.takesRole(s, history.Looking)
	case message == "FOLLOWING":
		o.takesRole(s, history.Following)
	case message == "OBSERVING":
		o.takesRole(s, history.Observing)
	case message == "LEADING":
		o.takesRole(s, history.Leading)
		o.describeElection(s)
		o.noteExposedSnapshot(s)
	case message == "Learner received UPTODATE message":
		o.report(server, history.Fact{Kind: history.Synced, Epoch: o.order.epoch})
		o.serves(s)
	case message == "Read-only server started":
		o.step(server, readOnly, 0, "has no quorum, and becomes read-only")
		if o.OnReadOnly != nil && o.settings.LocalSessions { // other sessions need a transaction
			o.OnReadOnly(server)
		}
	case message == "Unable to load database on disk":
		o.removeEmptyLog(s)
		o.repairEpoch(s)
	default:
		o.followElection(s, message)
		o.followFiles(s, line)
		o.followSync(s, message)
	}
}

// LacksLogger reports whether servers of the tested release have run, and none has logged a line in the configured format.
func (o *Observer) LacksLogger() bool {
	return !o.hasLogger && slices.ContainsFunc(o.servers, func(s *server) bool { return !s.old })
}

func (o *Observer) takesRole(s *server, role history.ServerRole) {
	s.role, s.serving, s.changes = role, false, s.changes+1
	o.report(s.id, history.Fact{Kind: history.Role, Role: role, Note: string(role)})
}

// Stopped says that a server's process has ended.
func (o *Observer) Stopped(server int) {
	s := o.servers[server-1]
	s.serving, s.syncing, s.restarts, s.changes = false, false, true, s.changes+1
}

// Started says that a server's process has begun, and has not read its disk yet.
func (o *Observer) Started(server int) {
	s := o.servers[server-1]
	if !s.restarts {
		return
	}
	if o.settings.UpgradesAtRestart {
		o.Runs(server, history.NewVersion)
	}
	s.noteNextConfig()
	o.listItself(s)
	o.inspectCrash(s)
}

// Runs says which version a server has just started.
func (o *Observer) Runs(server int, v history.Version) {
	s := o.servers[server-1]
	isUpgrade := s.old && v == history.NewVersion
	s.old = v == history.PreviousVersion
	if isUpgrade {
		f := stepFact(upgrades, 0, fmt.Sprintf("is upgraded from %s to %s", o.settings.FirstRelease, cmp.Or(o.settings.Release, "the tested release")))
		f.Note = o.settings.Release
		o.report(server, f)
	}
}

func (o *Observer) releaseOf(s *server) string {
	if s.old {
		return o.settings.FirstRelease
	}
	return o.settings.Release
}

// serves writes all files back when all voters serve for the first time, and those of another server when it does.
// ZooKeeper never syncs its first snapshot, so a power loss would otherwise find a new ensemble in nearly every run,
// and hide what it does to one that has been up.
func (o *Observer) serves(s *server) {
	voters := o.servers[:o.settings.voters()]
	if s.id > len(voters) && !s.served {
		s.writeBack()
		o.step(s.id, joins, 0, "serves without a vote, and its files are on disk")
	}
	if s.serving, s.served = true, true; o.aged || slices.ContainsFunc(voters, func(s *server) bool { return !s.serving }) {
		return
	}
	o.aged = true
	for _, s := range voters {
		s.writeBack()
	}
	o.step(o.order.leader, allServe, o.order.head, "leads %d unmodified servers of %s in epoch %d; all of them serve, and their files are on disk",
		len(voters), strings.TrimSpace("Apache ZooKeeper "+o.releaseOf(s)), o.order.epoch)
}

// AllServe reports whether each member believes that it serves.
func (o *Observer) AllServe() bool {
	return !slices.ContainsFunc(o.servers, func(s *server) bool { return !s.serving && o.isMember(s.id) })
}

// step names an event that the checkers read. It is the Name of a history.ServerStep.
type step string

const (
	allServe      step = "all serve"
	votes         step = "vote"
	wins          step = "election won"
	savesEpoch    step = "epoch saved early"
	truncates     step = "log truncated"
	keepsSnapshot step = "log truncated before a snapshot"
	epochRepaired step = "epoch repaired"
	getsAck       step = "NEWLEADER acknowledged"
	epochAhead    step = "epoch ahead of log"
	historyLost   step = "acknowledged history lost"
	logOutOfOrder step = "log out of order"
	logHasHole    step = "hole in log"
	logRemoved    step = "empty log removed"
	sendsDiff     step = "DIFF"
	sendsTrunc    step = "TRUNC"
	sendsSnap     step = "SNAP"
	earlyAck      step = "early ACK"
	skipsReply    step = "reply skipped"
	skipsMoved    step = "reply to a moved session skipped"
	unreadable    step = "unreadable"
	auditAgrees   step = "audit agrees"
	auditDiffers  step = "audit differs"
	auditFails    step = "audit fails"

	joins           step = "serves without a vote"
	upgrades        step = "upgraded"
	reconfigures    step = "reconfigured"
	configLost      step = "configuration lost"
	configDiffers   step = "configuration differs"
	activatesEarly  step = "proposed configuration activated"
	secondLeader    step = "second leader"
	unlisted        step = "not in its configuration"
	listed          step = "added to its configuration"
	readOnly        step = "read-only"
	readOnlyAgrees  step = "read-only audit agrees"
	readOnlyDiffers step = "read-only audit differs"
	readOnlyWrites  step = "read-only write not refused"
)

func (o *Observer) step(server int, name step, z wire.Zxid, format string, args ...any) {
	o.report(server, stepFact(name, z, fmt.Sprintf(format, args...)))
}

// diskStep reports a step with the currentEpoch and the last zxid that the server has on its disk, and its release.
func (o *Observer) diskStep(server int, name step, disk stored, format string, args ...any) {
	f := stepFact(name, disk.last(), fmt.Sprintf(format, args...))
	f.Epoch, f.Note = disk.epoch, o.releaseOf(o.servers[server-1])
	o.report(server, f)
}

func stepFact(name step, z wire.Zxid, detail string) history.Fact {
	return history.Fact{Kind: history.ServiceActed, Zxid: z, Service: &history.ServiceEvent{Kind: history.ServerStep, Name: string(name), Detail: detail}}
}

func isStep(f *history.Fact, names ...step) bool {
	return f.Service != nil && f.Service.Kind == history.ServerStep && slices.Contains(names, step(f.Service.Name))
}
