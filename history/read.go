package history

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

// ReadLines reads what WriteLines writes, in any order of lines and in any usual text encoding. Unknown fields and
// statuses, duplicate keys, and whatever Validate rejects are errors that name their line.
func ReadLines(r io.Reader) (*Log, error) {
	file, err := io.ReadAll(r)
	if err != nil {
		return nil, fmt.Errorf("history: %w", err)
	}
	l, err := readLines(file)
	if err != nil {
		return l, fmt.Errorf("history: %w", err)
	}
	return l, nil
}

// readLines returns the log even if it is not valid, so that it can still be shown.
func readLines(file []byte) (*Log, error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	l, d := &Log{}, jsonplace.Decoder{IgnoreCase: true}
	lineOfCall := map[uint64]int{}
	for n, b := range textfile.Lines(text) {
		var x line
		if err := d.DecodeAt(n, b, &x); err != nil {
			return nil, err
		}
		if err := l.addLine(x); err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
		if x.Op != nil {
			lineOfCall[x.Op.Call] = n
		}
	}
	slices.SortStableFunc(l.Ops, func(a, b Op) int { return cmp.Compare(a.Call, b.Call) })
	l.resume()
	v := validator{deaths: l.Deaths(), clients: map[int]*latest{}}
	for i := range l.Ops {
		op := &l.Ops[i]
		if err := v.see(op); err != nil {
			return l, fmt.Errorf("line %d: %s %w", lineOfCall[op.Call], who(op), err)
		}
	}
	return l, nil
}

func (l *Log) addLine(x line) error {
	switch {
	case x.Op != nil && x == (line{Op: x.Op}):
		l.Ops = append(roomy(l.Ops), *x.Op)
		return x.Op.Status.check()
	case x.Fact != nil && x == (line{Fact: x.Fact}):
		l.Facts = append(roomy(l.Facts), *x.Fact)
	case x.Frame != nil && x == (line{Frame: x.Frame}):
		l.Frames = append(l.Frames, *x.Frame)
		if x.Frame.Way != Sent && x.Frame.Way != Got {
			return fmt.Errorf("way is %q; it must be sent or got", x.Frame.Way)
		}
	case x.Disk != nil && x == (line{Disk: x.Disk}):
		l.Disk = append(l.Disk, *x.Disk)
	case x.Exchange != nil && x == (line{Exchange: x.Exchange}):
		l.Exchanges = append(l.Exchanges, *x.Exchange)
	case x.HalfOpen != nil && x == (line{HalfOpen: x.HalfOpen}):
		l.HalfOpen = append(l.HalfOpen, *x.HalfOpen)
	case x.Annotations != nil && x == (line{Annotations: x.Annotations}):
		if l.Annotations != nil {
			return errors.New("there is a second line of annotations")
		}
		l.Annotations = x.Annotations
	case x.End != nil && x == (line{End: x.End}):
		if l.End != nil {
			return errors.New("there is a second end")
		}
		l.End = x.End
	case x.Initial != nil && x == (line{Initial: x.Initial}):
		if l.Initial != nil {
			return errors.New("there is a second initial state")
		}
		l.Initial = x.Initial
	default:
		return errors.New("it must be one of op, fact, frame, disk, exchange, initial and end")
	}
	return nil
}

func (s Status) check() error {
	if s != Pending && s != OK && s != Fail && s != Unknown {
		return fmt.Errorf("status is %q; it must be ok, fail or unknown", s)
	}
	return nil
}

// Known reports whether this release defines the kind.
func (k FactKind) Known() bool { return slices.Contains(factKinds, k) }

var factKinds = []FactKind{
	Role, Established, Synced, Logged, Promising, Promised, Adopted, Committed, Applied, Restored, Merging, Merged,
	MergedCreated, MergedDeleted, Reconfiguring, Configured, ConfigKept, SessionOpening, SessionOpened, SessionClosing,
	SessionExpired, SessionClosed, NodeCreated, NodeDeleted, Unexpected, TurnedAway, Provoked, CutOff, ReadOnlyBegan, Shown,
	ReadOnlyEnded, Halted, Started, Stopped, FaultOn, FaultOff, Refused, Damaged, Replaced, Healed, CoreHealed, Ready, BackoffBegan, BackoffEnded,
	ClientStarted, ClientStopped, ClientDone, ServiceActed, UnsyncedLost,
}
