package apache

import (
	"bytes"
	"cmp"
	"path"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/wire"
)

const (
	dataDir       = "version-2"
	currentEpoch  = dataDir + "/currentEpoch"
	acceptedEpoch = dataDir + "/acceptedEpoch"
)

// stored is what a server's files say.
type stored struct {
	epoch    wire.Epoch // currentEpoch
	snapshot wire.Zxid  // of the newest
	logged   []tree.Txn // in the order of the files
	emptyLog string     // a log without a header, if there is one
	repeats  string     // a log with a record that is cut short and then repeated, if there is one

	emptyInside bool // an empty log is not the last
}

func readEpoch(d *fs.Disk, file string) wire.Epoch {
	text, _ := d.ReadFile(file) // a new server has none
	n, _ := strconv.ParseUint(string(text), 10, 32)
	return wire.Epoch(n)
}

func readDisk(d *fs.Disk) (s stored) {
	s.epoch = readEpoch(d, currentEpoch)
	zxidOf := func(file string) wire.Zxid {
		z, _, _ := zkdata.ParseName(path.Base(file))
		return z
	}
	files := d.Files()
	sorting.Stable(files, func(a, b string) int { return cmp.Compare(zxidOf(a), zxidOf(b)) })
	for _, file := range files {
		switch z, isLog, ok := zkdata.ParseName(path.Base(file)); {
		case !ok:
		case !isLog:
			s.snapshot = z
		default:
			content, _ := d.ReadFile(file)
			s.addLog(file, content)
		}
	}
	return s
}

func (s *stored) addLog(file string, content []byte) {
	txns, err := zkdata.Transactions(content) // ZooKeeper too stops at a torn record
	s.logged, s.emptyInside = append(s.logged, txns...), s.emptyLog != ""
	if len(bytes.Trim(content, "\x00")) == 0 {
		s.emptyLog = file
	} else if err != nil && repeatsChecksum(content, len(txns)) {
		s.repeats = file
	}
}

// repeatsChecksum reports whether the checksum of the first damaged record, or of an intact one before it, occurs again after it.
func repeatsChecksum(content []byte, intact int) bool {
	const header, size = 16, 8
	d := wire.NewDecoder(content[min(header, len(content)):])
	starts := [][]byte{d.Rest()}
	for range intact {
		d.Int64()
		d.View()
		d.Byte()
		starts = append(starts, d.Rest())
	}
	damaged := d.Rest()
	return len(damaged) > size && slices.ContainsFunc(starts, func(record []byte) bool {
		return wire.NewDecoder(record).Int64() != 0 && bytes.Contains(damaged[1:], record[:size])
	})
}

func (s stored) last() wire.Zxid {
	last := s.snapshot
	for _, x := range s.logged {
		last = max(last, x.Zxid)
	}
	return last
}

// inspectDisk reports what a server has on its disk when it begins an election, and how that falls short of what it has promised.
// None of this is a finding. It explains one that follows.
func (o *Observer) inspectDisk(s *server) {
	disk, restarted := readDisk(s.disk), s.restarts
	last := disk.last()
	s.restarts, s.syncing, s.vote, s.voters = false, false, vote{epoch: disk.epoch}, nil
	switch {
	case restarted && last < o.order.bases[disk.epoch]:
		o.diskStep(s.id, epochAhead, disk, "restarts with currentEpoch %d, but its log ends at %s, and the history of that epoch at %s", disk.epoch, last, o.order.bases[disk.epoch])
	case restarted && last < o.order.bases[s.accepted]:
		o.diskStep(s.id, historyLost, disk, "restarts with currentEpoch %d and a log that ends at %s, although it has acknowledged the history of epoch %d, up to %s",
			disk.epoch, last, s.accepted, o.order.bases[s.accepted])
	case restarted:
		o.diskStep(s.id, votes, disk, "restarts with currentEpoch %d and a log that ends at %s", disk.epoch, last)
	default:
		o.diskStep(s.id, votes, disk, "begins an election with currentEpoch %d and a log that ends at %s", disk.epoch, last)
	}
	o.inspectLog(s, disk)
}

// inspectLog reports the first place where replaying a log would not repeat the history.
func (o *Observer) inspectLog(s *server, disk stored) {
	previous := o.order.resolve(disk.snapshot)
	for _, x := range disk.logged {
		switch {
		case x.Zxid <= disk.snapshot:
			continue
		case x.Zxid <= previous:
			o.step(s.id, logOutOfOrder, x.Zxid, "has %s after %s in its log", x.Zxid, previous)
			return
		case o.order.resolve(x.Zxid-1) < previous:
			o.step(s.id, logOutOfOrder, x.Zxid, "has %s in its log, which the leader of %s has discarded", previous, x.Zxid)
			return
		case o.order.resolve(x.Zxid-1) > previous:
			o.step(s.id, logHasHole, x.Zxid, "lacks the transactions between %s and %s in its log", previous, x.Zxid)
			return
		}
		previous = x.Zxid
	}
}

// removeEmptyLog does what an operator does for a server that an empty log keeps from starting. The failure remains a
// finding, and the rest of the run can show others.
func (o *Observer) removeEmptyLog(s *server) {
	if file := readDisk(s.disk).emptyLog; file != "" && s.disk.RemoveFile(file) == 0 {
		o.step(s.id, logRemoved, 0, "has the empty file %s, which zoobreak removes as an operator would", file)
	}
}

// repairEpoch does the same for a server whose history is of a later epoch than its currentEpoch, or whose acceptedEpoch is
// below that. A server that has a zxid of an epoch has the history that the epoch began with, so it may vote with that epoch.
func (o *Observer) repairEpoch(s *server) {
	if o.settings.Rules.NoEpochRepair {
		return
	}
	disk := readDisk(s.disk)
	last := slices.Max(append(intactSnapshots(s.disk), disk.last()))
	e := max(last.Epoch(), disk.epoch)
	for _, file := range []string{currentEpoch, acceptedEpoch} {
		if had := readEpoch(s.disk, file); had < e && s.disk.WriteFile(file, strconv.AppendUint(nil, uint64(e), 10), 0o644) == 0 {
			o.step(s.id, epochRepaired, last, "has %s %d and the zxid %s, so zoobreak sets %[1]s to %[4]d as an operator would", path.Base(file), had, last, e)
		}
	}
}
