package apache

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/wire"
)

// The steps of this file say why a server's files or its vote have less, or more, than they should. They are no findings, and
// name the ones that follow. With the rule FewerKnownCauses a run gets none.
const (
	snapshotOverwritten step = "snapshot overwritten"
	snapshotsPurged     step = "synced snapshots purged"
	tailLost            step = "recovered history lost"
	logUnlinked         step = "open log deleted"
	keepsRecord         step = "log truncated too late"
	staleVote           step = "vote behind log"
	startsWithHole      step = "start with a hole in the log"
	innerLogEmpty       step = "empty log before the last"
	recordRepeated      step = "part of a record repeated"
	epochUnsaved        step = "epoch not accepted"
	failsToStart        step = "start failed"
)

// reliance is what a server counts on finding in its files.
type reliance struct {
	recovered wire.Zxid // the history that its latest start found, synced or not
	retained  wire.Zxid // the oldest snapshot that its latest purge kept
	exposed   wire.Zxid // a snapshot that has its whole history, so that the next one gets the same name
	purged    bool      // in this incarnation
	unlinked  bool      // this incarnation has deleted the log that it writes
	getsSnap  bool      // in this synchronization
	truncates bool      // in this synchronization
}

// retainedSnapshots is autopurge.snapRetainCount.
const retainedSnapshots = 3

// intactSnapshots returns the zxids of the snapshots that a server can load, oldest first. It also loads one that it has not renamed yet.
func intactSnapshots(d *fs.Disk) (all []wire.Zxid) {
	for _, file := range d.Files() {
		if z, isLog, ok := zkdata.ParseName(strings.TrimSuffix(path.Base(file), ".tmp")); ok && !isLog {
			if content, _ := d.ReadFile(file); zkdata.IsSnapshot(content) {
				all = append(all, z)
			}
		}
	}
	sorting.Values(all)
	return all
}

// recovery is what a start would make of a server's files.
type recovery struct {
	snapshot wire.Zxid // the newest intact one, or -1
	reach    wire.Zxid // the end of the history that the log adds to it without a gap
	hasGap   bool      // the log goes on after that
}

func (o *Observer) recoveryOf(s *server, disk stored) recovery {
	r := recovery{snapshot: slices.Max(append(intactSnapshots(s.disk), -1))}
	r.reach = o.order.resolve(max(r.snapshot, 0))
	for _, x := range disk.logged {
		if x.Zxid <= r.reach || x.Zxid <= r.snapshot {
			continue
		}
		if r.hasGap = r.snapshot < 0 || o.order.resolve(x.Zxid-1) > r.reach; r.hasGap {
			break
		}
		r.reach = x.Zxid
	}
	return r
}

// inspectCrash is called before a restarted server reads its disk.
func (o *Observer) inspectCrash(s *server) {
	if o.settings.Rules.FewerKnownCauses {
		return
	}
	disk := readDisk(s.disk)
	o.inspectHistory(s, disk)
	if disk.emptyInside {
		o.step(s.id, innerLogEmpty, 0, "has an empty log, and a later one")
	}
	if disk.repeats != "" {
		o.step(s.id, recordRepeated, disk.last(), "has the beginning of a record in %s and then that record again, so it cannot read the rest", disk.repeats)
	}
}

// inspectHistory says why a start finds less than the server had.
func (o *Observer) inspectHistory(s *server, disk stored) {
	before := s.relies
	r := o.recoveryOf(s, disk)
	s.relies.recovered, s.relies.purged, s.relies.unlinked = r.reach, false, false
	if before.unlinked && r.reach < o.order.head {
		o.step(s.id, logUnlinked, r.reach, "had deleted the log that it was writing, so its files have the history only up to %s", r.reach)
		return
	}
	if !r.hasGap && r.reach >= o.order.bases[max(disk.epoch, s.accepted)] {
		return
	}
	switch spoiled := s.spoiledSnapshot(); {
	case r.snapshot < spoiled:
		o.step(s.id, snapshotOverwritten, r.reach, "has overwritten its snapshot at %s without a sync, and has lost it", spoiled)
	case before.retained > 0 && r.snapshot < before.retained:
		o.step(s.id, snapshotsPurged, r.reach, "has lost the snapshots that its purge kept, from %s on, which were not synced", before.retained)
	case before.exposed > 0 && r.snapshot < before.exposed && r.reach < o.order.resolve(before.exposed):
		o.step(s.id, snapshotOverwritten, r.reach, "was overwriting its snapshot at %s, and its other files have the history only up to %s", before.exposed, r.reach)
	case r.reach < before.recovered:
		o.step(s.id, tailLost, r.reach, "had the history up to %s at its last start, but did not sync it, and now has it only up to %s", before.recovered, r.reach)
	case r.hasGap && r.snapshot >= 0:
		o.step(s.id, startsWithHole, r.reach, "starts with a log that lacks the transactions after %s, and has later ones", r.reach)
		return
	default:
		return
	}
	s.relies = reliance{recovered: r.reach}
}

// writeBack makes a server's files durable.
func (s *server) writeBack() {
	s.disk.WriteBack()
	s.durable = intactSnapshots(s.disk)
}

// spoiledSnapshot returns the newest snapshot that was durable, and whose file is no longer intact, or -1.
func (s *server) spoiledSnapshot() wire.Zxid {
	intact := intactSnapshots(s.disk)
	for _, z := range slices.Backward(s.durable) {
		if slices.Contains(s.disk.Files(), snapshotFile(z)) && !slices.Contains(intact, z) {
			return z
		}
	}
	return -1
}

func snapshotFile(z wire.Zxid) string { return fmt.Sprintf("%s/snapshot.%x", dataDir, int64(z)) }

// checkAccepted takes the epoch of a leader's NEWLEADER.
func (o *Observer) checkAccepted(s *server, e wire.Epoch) {
	if accepted := readEpoch(s.disk, acceptedEpoch); !o.settings.Rules.FewerKnownCauses && accepted > 0 && accepted < e {
		o.step(s.id, epochUnsaved, 0, "leads epoch %d, although its acceptedEpoch is still %d", e, accepted)
	}
}

// fuzzySnapshot is logged when a server has loaded a snapshot with later transactions than its log has.
var fuzzySnapshot = regexp.MustCompile(`^Highest txn zxid 0x[0-9a-f]+ is not covering the snapshot digest zxid (0x[0-9a-f]+)`)

// followFiles takes a line of a server's output.
func (o *Observer) followFiles(s *server, line string) {
	if o.settings.Rules.FewerKnownCauses {
		return
	}
	switch _, message, _ := strings.Cut(line, " - "); {
	case strings.HasPrefix(line, "Removing file: ") && !s.relies.purged:
		if all := intactSnapshots(s.disk); len(all) > 0 {
			s.relies.retained, s.relies.purged = all[max(0, len(all)-retainedSnapshots)], true
		}
	case strings.HasPrefix(message, "Delete empty tail log file") && s.serving:
		s.relies.unlinked = true
	case strings.HasSuffix(message, "exiting abnormally"):
		o.step(s.id, failsToStart, 0, "does not start")
	case strings.HasPrefix(message, "Getting a "), truncation.MatchString(message):
		s.relies.getsSnap, s.relies.truncates = strings.HasPrefix(message, "Getting a snapshot"), truncation.MatchString(message)
	case s.relies.truncates && fuzzySnapshot.MatchString(message):
		z := wire.Zxid(number(fuzzySnapshot.FindStringSubmatch(message)[1]))
		o.step(s.id, keepsSnapshot, z, "has truncated its log, and loads a snapshot that was written while its tree had %s", z)
	case s.relies.getsSnap && s.syncing && strings.HasPrefix(message, "Peer state changed"):
		o.noteExposedSnapshot(s)
	case newElection.MatchString(message):
		s.relies.truncates = false
		if r := o.recoveryOf(s, readDisk(s.disk)); o.order.resolve(s.vote.zxid) < r.reach {
			o.step(s.id, staleVote, s.vote.zxid, "votes with the zxid %s, although its log has the history up to %s", s.vote.zxid, r.reach)
		}
	}
}

// noteExposedSnapshot is called after a SNAP, and before a new leader takes its snapshot.
func (o *Observer) noteExposedSnapshot(s *server) {
	if r := o.recoveryOf(s, readDisk(s.disk)); r.reach == o.order.resolve(max(r.snapshot, 0)) {
		s.relies.exposed = r.snapshot
	}
}

// keepsFirst reports whether a truncation after a zxid leaves the next transaction in the log.
func (o *Observer) keepsFirst(logged []tree.Txn, after wire.Zxid) bool {
	return !o.settings.Rules.FewerKnownCauses && !slices.ContainsFunc(logged, func(x tree.Txn) bool { return x.Zxid == after })
}
