package txnlog

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/wire"
)

// epochFile is what acceptedEpoch or currentEpoch says.
//
// A vote with a current epoch claims the history that this epoch began with, so currentEpoch
// also says how far the log went by then. Nothing else may be there to vouch for it:
//
//  1. All three servers have logged T, which is committed. Servers 1 and 3 enter epoch 2, and log no more.
//  2. T rots on the disk of server 1. It was the last batch, and is cut as a torn tail.
//  3. Servers 1 and 2 elect. The later epoch beats the longer log, and T is lost, though a majority has it.
type epochFile struct {
	epoch wire.Epoch
	log   uint64    // the number of the newest log; 0: nothing is said of one
	last  wire.Zxid // which was durable in it
}

// AcceptedEpoch returns the operations that replace the acceptedEpoch file.
func (f *Files) AcceptedEpoch(e wire.Epoch) []disk.Op {
	return f.replaceEpoch(acceptedEpochFile, epochFile{epoch: e})
}

// CurrentEpoch returns the operations that replace the currentEpoch file. They must be done
// when those of every earlier Append are: the file vouches for what these have logged.
func (f *Files) CurrentEpoch(e wire.Epoch) []disk.Op {
	file := epochFile{epoch: e}
	// Not only an open log: one that was closed for a snapshot is open on the disk until that is whole.
	if l := f.manifest.newest(); l != nil && !f.cfg.Bugs.Has(bugs.EpochOutlivesHistory) {
		file.log, file.last = l.number, l.last
	}
	return f.replaceEpoch(currentEpochFile, file)
}

func (f *Files) replaceEpoch(name string, file epochFile) []disk.Op {
	content := seal([]byte(file.text()))
	if f.cfg.Bugs.Has(bugs.EpochWrittenInPlace) {
		// Z28: (1) the file is emptied; (2) power fails; (3) nobody knows any more what the server has
		// promised, and it must not start.
		return []disk.Op{{Kind: disk.Create, Name: name}, {Kind: disk.Append, Name: name, Data: content}, {Kind: disk.Sync, Name: name}, {Kind: disk.SyncDir}}
	}
	if f.cfg.Bugs.Has(bugs.EpochsUnsynced) {
		return disk.Replace(name, content)[:4] // the rename is in memory: after a power failure the old promise holds
	}
	return disk.Replace(name, content)
}

// text is "2", or "2 log 7 0000000100000003".
func (e epochFile) text() string {
	text := strconv.FormatInt(int64(e.epoch), 10)
	if e.log > 0 {
		text += " log " + strconv.FormatUint(e.log, 10) + " " + string(appendDigits(nil, e.last))
	}
	return text
}

// parseEpoch accepts what text makes, and nothing else.
func parseEpoch(text string) (e epochFile, ok bool) {
	epoch, rest, _ := strings.Cut(text, " log ")
	log, last, _ := strings.Cut(rest, " ")
	// What is no number does not come out as it went in.
	n, _ := strconv.ParseInt(epoch, 10, 64)
	e.epoch = wire.Epoch(n)
	e.log, _ = strconv.ParseUint(log, 10, 64)
	e.last, _ = zxidOf(last, "")
	return e, e.text() == text
}

// check refuses a log that has less than the epoch was entered with. Of a closed log the
// manifest knows better: the next leader may have cut it since.
func (e epochFile) check(l *logFile, c *logContent) error {
	if l.open && l.number == e.log && c.last() < e.last {
		return l.corrupt(c.size, c.last(), fmt.Sprintf("bad record, and epoch %d was entered with more, up to %v", e.epoch, e.last))
	}
	return nil
}
