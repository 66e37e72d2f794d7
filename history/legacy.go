package history

import (
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// This file is the only reader of the text in a history. Earlier releases recorded some values only
// as text, in saved files and in the facts that custom services report. The formats below are frozen:
// they describe those releases, whatever the text says today.

// Upgrade fills in the typed fields of all records that have only the text of an earlier release.
// Reading a log and recording through its methods do this already; only a Log that is built as a
// literal needs it. It writes nothing to a record that is up to date.
func (l *Log) Upgrade() {
	for i := range l.Facts {
		l.Facts[i].Upgrade()
	}
	for i := range l.Ops {
		l.Ops[i].upgrade()
	}
}

// Upgrade is Log.Upgrade for one fact.
func (f *Fact) Upgrade() {
	if f.Op != 0 || f.Role != "" || f.Cause != "" || f.Path != "" || f.Fault != nil || f.Hosts != nil {
		return
	}
	switch {
	case f.Note != "":
		f.readNote()
	case f.Kind == Damaged:
		f.Cause = Wiped
	case f.Kind == FaultOn || f.Kind == FaultOff:
		f.Fault = &Fault{}
	}
}

func (f *Fact) readNote() {
	head, _, _ := strings.Cut(f.Note, ":")
	switch f.Kind {
	case Role:
		f.Role = ServerRole(head)
	case Unexpected, Stopped, ClientStopped:
		f.Cause = Cause(head)
	case Damaged:
		f.Cause = BitRot
	case Restored:
		if f.Note == FromDisk {
			f.Cause = Recovered
		}
	case Applied, Merged, Shown:
		name, path, _ := strings.Cut(f.Note, " ")
		if op, known := wire.ParseOpCode(name); known {
			f.Op, f.Path = op, wire.Path(path)
		}
	case NodeCreated, NodeDeleted, MergedCreated, MergedDeleted:
		f.Path = wire.Path(f.Note)
	case Promising, Reconfiguring, Configured, CoreHealed:
		voters, observers, _ := strings.Cut(f.Note, ", observing ")
		f.Hosts = &Hosts{Servers: numbersIn(voters), Observers: numbersIn(observers)}
	case FaultOn, FaultOff:
		f.Fault = readFault(f.Note)
	case Refused:
		clause, _, _ := strings.Cut(f.Note, ": ")
		f.Fault = readFault(clause)
	}
}

func numbersIn(text string) (all []int) {
	for word := range strings.FieldsSeq(text) {
		if n, err := strconv.Atoi(word); err == nil {
			all = append(all, n)
		}
	}
	return all
}

// readFault reads "at 2s on logged of server 1 3 for 6s slowlink link leader > client 2 by 50ms".
func readFault(text string) *Fault {
	w, f := words(strings.Fields(text)), &Fault{}
	if w.skip("at") {
		f.At = clock.Span(w.duration())
	}
	if w.skip("on") {
		if f.On = w.next(); w.skip("of") {
			f.Of = w.target()
		}
		f.Nth, _ = strconv.Atoi(w.next())
	}
	if w.skip("for") {
		f.For = clock.Span(w.duration())
	}
	f.Kind = w.next()
	if f.Who = w.target(); f.Who.Kind == "link" {
		f.From = w.target()
		f.OneWay = w.next() == ">"
		f.To = w.target()
	}
	for w.skip("by") {
		if d := w.duration(); d < 0 || f.Extra != 0 || f.Is("clockstep", "clockjump") {
			f.Shift = d
		} else {
			f.Extra = clock.Span(d)
		}
	}
	for w.skip("to") {
		value := w.next()
		if percent, ok := strings.CutSuffix(value, "%"); ok {
			f.Percent, _ = strconv.Atoi(percent)
		} else {
			f.Bandwidth, _ = strconv.Atoi(strings.TrimSuffix(value, "B/s"))
		}
	}
	if w.skip("stage") {
		f.Stage = w.next()
	}
	return f
}

// words is the unread rest of a fault's text.
type words []string

func (w *words) next() (word string) {
	if len(*w) > 0 {
		word, *w = (*w)[0], (*w)[1:]
	}
	return word
}

func (w *words) skip(keyword string) bool { return len(*w) > 0 && (*w)[0] == keyword && w.next() != "" }

func (w *words) duration() time.Duration {
	d, _ := time.ParseDuration(w.next())
	return d
}

func (w *words) target() Target {
	t := Target{Kind: w.next()}
	if t.Kind == "server" || t.Kind == "client" {
		t.Index, _ = strconv.Atoi(w.next())
	}
	return t
}

func (op *Op) upgrade() {
	if op.Kind != Event || op.Source != "" {
		return
	}
	if first, _, more := strings.Cut(op.Name, " "); more && (Source(first) == FromSession || Source(first) == FromWatch) {
		op.Source = Source(first)
	}
}

// Names returns the list that an operation read, or the locks that an Acquire took as one.
// In a history of an earlier release, a name with a space in it comes back as several.
func (op *Op) Names() []string {
	if op.Detail != nil && op.Detail.Names != nil {
		return op.Detail.Names
	}
	if op.Kind != Acquire {
		return strings.Fields(op.Text)
	}
	if locks, several := strings.CutPrefix(op.Text, "all of "); several {
		return strings.Fields(locks)
	}
	return nil
}

// Grants returns the entries of the ACL that a call set or read.
func (d *Detail) Grants() (all []Grant) {
	if d.Entries != nil || d.ACL == "" {
		return d.Entries
	}
	for entry := range strings.SplitSeq(d.ACL, ", ") {
		var g Grant
		perms, who, _ := strings.Cut(entry, " ")
		g.Perms, _ = strconv.Atoi(perms)
		g.Scheme, g.ID, _ = strings.Cut(who, ":")
		all = append(all, g)
	}
	return all
}

// Parts returns the operations of a multi. A history without details has only the name and path of
// each; whole is false then.
func (op *Op) Parts() (parts []Part, whole bool) {
	if op.Detail != nil {
		return op.Detail.Parts, true
	}
	for _, text := range strings.Split(op.Text, ", ") {
		name, path, _ := strings.Cut(text, " ")
		switch {
		case strings.HasPrefix(path, "/"):
			parts = append(parts, Part{Name: name, Path: wire.Path(path)})
		case len(parts) > 0: // a path with a comma in it
			parts[len(parts)-1].Path += wire.Path(", " + text)
		}
	}
	return parts, false
}
