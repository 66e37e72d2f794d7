package scenarios

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/invariant"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/node/txnlog"
	"github.com/zoobreak/zoobreak/wire"
)

// rotten reports whether a fault has changed synced bytes of the server's disk.
func (a *audited) rotten() bool {
	return slices.ContainsFunc(a.world.Log.Facts, func(f history.Fact) bool {
		return f.Kind == history.Damaged && f.Cause == history.BitRot && f.Server == a.id
	})
}

// auditStart runs fsck on what a crash has left. It must find no damage, and exactly the files that recovery repairs.
func (a *audited) auditStart(img txnlog.Image) {
	if img.Seeded {
		return
	}
	report := fsck(a.disk)
	invariant.That(report.Starts, "fsck says that a server starts if it does")
	if report.Worst == txnlog.Damage || len(img.Damaged) > 0 {
		invariant.That(report.Worst == txnlog.Damage && a.rotten(), "fsck finds damage exactly where a fault has caused some\n%v", report.Findings)
		return
	}
	names, _ := a.disk.List()
	absent := func(f txnlog.Finding) bool { return !slices.Contains(names, f.File) }
	invariant.That(!slices.ContainsFunc(report.Findings, absent), "fsck reports only files that exist, unless one is missing")
	for _, name := range names {
		want := txnlog.Fine
		if slices.Contains(img.LeftOver, name) || img.Torn != nil && img.Torn.File == name {
			want = txnlog.Crash
		}
		got, found := severityOf(name, report)
		invariant.That(found && got == want && got <= report.Worst, "fsck reports each file, and as a crash those that recovery repairs\n%s: %v", name, report.Findings)
	}
}

func fsck(d disk.Reader) txnlog.Report {
	report, err := txnlog.Check(d)
	invariant.That(err == nil && report.Start != "", "fsck reaches a result on a readable disk\n%v", err)
	return report
}

func severityOf(name string, report txnlog.Report) (worst txnlog.Severity, found bool) {
	for _, f := range report.Findings {
		if f.File == name {
			worst, found = max(worst, f.Severity), true
		}
	}
	return worst, found
}

// auditEnd compares the disk with the server's memory. Then it damages copies of it: fsck must name the file, and
// recovery must refuse it or reach the same state. Faults seldom get to do this, because the fault budget refuses them.
func (a *audited) auditEnd(key rng.Key) {
	if a.rotten() || !a.AuditDisk() {
		return
	}
	want, _ := recovered(a.disk)
	names, _ := a.disk.List()
	d := alter(a.disk, rng.Pick(key.Of("file"), names...), key)
	got, err := recovered(d)
	if d.how == unreadable {
		_, failed := txnlog.Check(d)
		invariant.That(errors.Is(failed, errUnreadable) && (errors.Is(err, errUnreadable) || err == nil && got == want), "a read error is reported as such")
		return
	}
	report := fsck(d)
	severity, _ := severityOf(d.name, report)
	invariant.That(report.Starts == (err == nil) && (err == nil || errors.Is(err, disk.Corrupt) && report.Worst == txnlog.Damage), "fsck and recovery agree on a damaged directory")
	if severity == txnlog.Damage {
		invariant.That(report.Worst == txnlog.Damage && (err != nil || got == want), "recovery from a damaged directory loses nothing\n%s", d.name)
		return
	}
	// A log may have unused bytes, and damage to its last batch looks like a torn write.
	tail := isLog(d.name) && d.how != missing && d.at >= logHeader
	invariant.That(tail && (d.how == cutShort || severity == txnlog.Crash || got == want), "fsck names a damaged file\n%s, %s at byte %d", d.name, d.how, d.at)
}

// logHeader is how many bytes a log has up to the body of its first record, for which the manifest always vouches.
const logHeader = 39

func isLog(name string) bool { return strings.HasPrefix(name, "log.") }

// durableState identifies what a server would start with.
type durableState struct {
	accepted, current wire.Epoch
	configuration     string
	digest            uint64
}

func recovered(d disk.Reader) (durableState, error) {
	img, _, _, err := txnlog.Recover(d, txnlog.Config{})
	if err != nil {
		return durableState{}, err
	}
	for i := range img.Log {
		img.Tree.Apply(&img.Log[i])
	}
	return durableState{img.AcceptedEpoch, img.CurrentEpoch, img.Configuration, img.Tree.Digest()}, nil
}

// alteration is a way to damage a file.
type alteration string

const (
	flipped    alteration = "flipped"
	cutShort   alteration = "cut short"
	missing    alteration = "missing"
	unreadable alteration = "unreadable"
)

var errUnreadable = errors.New("input/output error")

// alteredDisk shows a disk with one damaged file.
type alteredDisk struct {
	disk.Reader
	name    string
	how     alteration
	at      int
	content []byte
}

func alter(d disk.Reader, name string, key rng.Key) alteredDisk {
	content, _ := disk.Read(d, name)
	a := alteredDisk{Reader: d, name: name, how: rng.Pick(key.Of("how"), flipped, flipped, cutShort, missing, unreadable)}
	if a.how == missing && !isLog(name) && !strings.HasPrefix(name, "snapshot.") && name != "manifest" {
		a.how = flipped // nothing records that the other files exist
	}
	used := len(bytes.TrimRight(content, "\x00"))
	a.at, a.content = int(key.Of("at").Below(uint64(min(used, rng.Pick(key.Of("front"), logHeader, used, used))))), content
	if a.how == cutShort {
		a.content = content[:a.at]
	} else {
		content[a.at] ^= 1 << key.Of("bit").Below(8)
	}
	return a
}

// List implements disk.Reader.
func (a alteredDisk) List() ([]string, error) {
	names, err := a.Reader.List()
	return slices.DeleteFunc(names, func(name string) bool { return name == a.name && a.how == missing }), err
}

// Size implements disk.Reader.
func (a alteredDisk) Size(name string) (int64, error) {
	if name == a.name {
		return int64(len(a.content)), nil
	}
	return a.Reader.Size(name)
}

// ReadAt implements disk.Reader. An unreadable file fails at the damaged byte.
func (a alteredDisk) ReadAt(name string, b []byte, offset int64) (int, error) {
	switch {
	case name != a.name:
		return a.Reader.ReadAt(name, b, offset)
	case a.how == unreadable && int(offset)+len(b) > a.at:
		return 0, errUnreadable
	}
	return bytes.NewReader(a.content).ReadAt(b, offset)
}
