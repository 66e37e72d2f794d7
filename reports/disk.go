package reports

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// How much of the disks a report shows.
const (
	timelineLosses     = 4  // of one power loss
	timelineReads      = 4  // files, of one restart
	timelineDiskErrors = 3  // requests that failed
	requestsBeforeStop = 40 // in the table, before each stop of a server and before the end
)

// diskText describes a fact about the disk of a guest. It returns "" for any other.
func diskText(f *history.Fact) string {
	switch {
	case f.Disk == nil:
		return ""
	case f.Disk.Damage != nil:
		return damageText(f.Disk.Damage)
	}
	return "loses unsynced changes on its disk"
}

func damageText(d *history.DiskDamage) string {
	switch d.Kind {
	case history.BitFlipped:
		return fmt.Sprintf("has a bit flipped in %s, in byte %d", name(d.Path), d.Offset)
	case history.CutShort:
		return fmt.Sprintf("has %s truncated from %d to %s", name(d.Path), d.Offset+d.Length, printable.Count(int(d.Offset), "byte"))
	}
	return fmt.Sprintf("has %s of %s %s", byteRange(d.Offset, d.Length), name(d.Path), name(string(d.Kind)))
}

func byteRange(offset, length int64) string {
	if length == 1 {
		return fmt.Sprintf("byte %d", offset)
	}
	return fmt.Sprintf("bytes %d to %d", offset, offset+length-1)
}

func diskRequestText(e *history.DiskEvent) string {
	text := strings.TrimSpace(name(string(e.Op)) + " " + output.Abridge(e.Path))
	switch {
	case e.To != "":
		return text + " -> " + output.Abridge(e.To)
	case e.Op == history.DiskTruncate:
		return text + " to " + printable.Count(int(e.Length), "byte")
	case e.Length > 0:
		return text + ", " + byteRange(e.Offset, e.Length)
	}
	return text
}

// lossText says what was lost, and when and where the program had asked for it.
func lossText(l *history.DiskLoss) string {
	fate, when := "dropped", "at "+l.At.String()
	if l.Torn {
		fate = "torn"
	}
	if l.Zeros {
		fate += ", leaving zeros"
	}
	if l.Requests > 1 {
		when = fmt.Sprintf("%d requests since %s", l.Requests, l.At)
	}
	if l.Site != nil {
		when += ", in " + frameText(*l.Site)
	}
	return fmt.Sprintf("%s: %s (%s)", fate, diskRequestText(&l.DiskEvent), when)
}

// lossLines lists at most so many losses. Those of the files that the complaints name come first, then
// lost data before lost names, and the latest first among equals.
func lossLines(d *history.Disk, complaints string, most int) (lines []string) {
	rank := func(l history.DiskLoss) int {
		switch file := cmp.Or(l.To, l.Path); {
		case strings.Contains(complaints, file):
			return 0
		case strings.Contains(complaints, path.Base(file)):
			return 1
		case l.Op == history.DiskWrite || l.Op == history.DiskStore || l.Op == history.DiskRename:
			return 2
		}
		return 3
	}
	lost := slices.Clone(d.Lost)
	sorting.Stable(lost, func(a, b history.DiskLoss) int { return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(b.At, a.At)) })
	for i := range lost[:min(len(lost), most)] {
		lines = append(lines, lossText(&lost[i]))
	}
	if more := len(lost) - len(lines) + d.More; more > 0 {
		lines = append(lines, fmt.Sprintf("(and %d more)", more))
	}
	return lines
}

// zerosNote lets the reader judge how likely such a loss is on a real machine.
const zerosNote = "(on ext4 an append leaves zeros only if a commit of the journal comes before its sync: after 5 s, or when another file is synced)"

// diskContext returns what faults did to the disks of guests: losses, damage, and the first requests that failed.
func (n *narrator) diskContext() (events []event) {
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.Disk != nil && f.Seq <= n.to {
			e := event{pos: f.Seq, rank: major, Step: n.words.factStep(f)}
			e.Block = strings.Join(lossLines(f.Disk, n.complaints(), timelineLosses), "\n")
			if slices.ContainsFunc(f.Disk.Lost, func(l history.DiskLoss) bool { return l.Zeros }) {
				e.Block += "\n" + zerosNote
			}
			events = append(events, e)
		}
	}
	var failed []history.DiskEvent
	for _, e := range n.log.Disk {
		alike := func(f history.DiskEvent) bool { return f.Client == e.Client && f.Op == e.Op }
		if e.Error == "" || len(failed) == timelineDiskErrors || slices.ContainsFunc(failed, alike) {
			continue
		}
		text := fmt.Sprintf("fails to %s (%s)", diskRequestText(&e), name(e.Error))
		if e.Site != nil {
			text += ", in " + frameText(*e.Site)
		}
		if failed = append(failed, e); n.positionBefore(e.At) < n.to {
			events = append(events, event{pos: n.positionBefore(e.At), between: true, rank: context, Step: processStep(e.Client, e.At, text)})
		}
	}
	return events
}

// recoveryReads returns what each server read from its disk after its last restart.
func (n *narrator) recoveryReads() (events []event) {
	seen, ready := map[int]bool{}, n.log.ReadyAt()
	for _, f := range slices.Backward(n.log.Facts) {
		if f.Kind != history.Started || f.At <= ready || f.Seq > n.to || seen[f.Server] {
			continue
		}
		seen[f.Server] = true
		var files []string
		for _, e := range n.log.Disk {
			if e.Op == history.DiskRead && e.Client == history.ServerAsClient(f.Server) && e.At >= f.At && n.positionBefore(e.At) < n.to {
				files = append(files, fmt.Sprintf("%s (%s)", name(e.Path), byteRange(e.Offset, e.Length)))
			}
		}
		if more := len(files) - timelineReads; more > 0 {
			files = append(files[:timelineReads], fmt.Sprintf("%d more", more))
		}
		if len(files) > 0 {
			step := processStep(history.ServerAsClient(f.Server), f.At, "reads "+strings.Join(files, ", "))
			events = append(events, event{pos: f.Seq, between: true, rank: nearby, Step: step})
		}
	}
	return events
}

// complaints is the text of the notable lines of output.
func (n *narrator) complaints() string {
	var b strings.Builder
	for _, p := range n.notable {
		b.WriteString(p.Line + "\n" + strings.Join(p.Below(), "\n"))
	}
	return b.String()
}

// positionBefore returns the position after which a disk event belongs: it has none of its own, and may be due to a fault of
// its instant.
func (n *narrator) positionBefore(at clock.Instant) uint64 {
	pos := n.positionBeforeInstant(at)
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.At == at && f.Kind == history.FaultOn {
			pos = max(pos, f.Seq)
		}
	}
	return pos
}

// positionBeforeInstant returns the last position before an instant.
func (n *narrator) positionBeforeInstant(at clock.Instant) (pos uint64) {
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.At < at {
			pos = max(pos, f.Seq)
		}
	}
	for i := range n.log.Ops {
		if p, placed := place(&n.log.Ops[i]); placed < at {
			pos = max(pos, p)
		}
	}
	return pos
}

// Losses lists everything that power losses dropped or tore. It has no rows if nothing was lost.
func (f Finding) Losses() Table {
	t := Table{Head: []string{"power loss", "process", "unsynced change"}}
	if f.Outcome.History == nil {
		return t
	}
	for i := range f.Outcome.History.Facts {
		if fact := &f.Outcome.History.Facts[i]; fact.Disk != nil {
			who := f.Outcome.History.HostName(processOf(fact))
			for _, line := range lossLines(fact.Disk, "", history.MaxLosses) {
				t.Rows = append(t.Rows, []string{fact.At.String(), who, line})
			}
		}
	}
	return t
}

// DiskRequests lists the last requests on the disk of each guest, before each of its stops and before
// the end of the run.
func (f Finding) DiskRequests() Table {
	t := Table{Head: []string{"time", "process", "request", "result", "call site"}}
	log := f.Outcome.History
	if log == nil {
		return t
	}
	facts, since := log.Facts, map[int]int{} // by process: the requests shown since its next stop
	for _, e := range slices.Backward(log.Disk) {
		for ; len(facts) > 0 && facts[len(facts)-1].At >= e.At; facts = facts[:len(facts)-1] {
			if last := &facts[len(facts)-1]; last.Kind == history.Stopped {
				since[history.ServerAsClient(last.Server)] = 0
			}
		}
		if since[e.Client]++; since[e.Client] <= requestsBeforeStop {
			t.Rows = append(t.Rows, diskRow(log, &e))
		}
	}
	slices.Reverse(t.Rows)
	if omitted := len(log.Disk) - len(t.Rows); omitted > 0 {
		t.Notes = []string{fmt.Sprintf("history.jsonl has %d more.", omitted)}
	}
	return t
}

func diskRow(log *history.Log, e *history.DiskEvent) []string {
	result, site := name(e.Error), ""
	if result == "" && e.Took > 0 {
		result = "took " + e.Took.String()
	}
	if e.Site != nil {
		site = frameText(*e.Site)
	}
	return []string{e.At.String(), log.HostName(e.Client), diskRequestText(e), result, site}
}
