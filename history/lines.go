package history

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// line is one record of a log: exactly one field is set.
type line struct {
	Op    *Op    `json:"op,omitempty"`
	Fact  *Fact  `json:"fact,omitempty"`
	Frame *Frame `json:"frame,omitempty"`
	End   *End   `json:"end,omitempty"`

	Initial  *Initial   `json:"initial,omitempty"`
	Disk     *DiskEvent `json:"disk,omitempty"`
	Exchange *Exchange  `json:"exchange,omitempty"`
	HalfOpen *HalfOpen  `json:"half_open,omitempty"`

	Annotations *recorded.Annotations `json:"annotations,omitempty"`
}

func (l *line) seq() uint64 {
	switch {
	case l.Op != nil:
		return l.Op.Call
	case l.Fact != nil:
		return l.Fact.Seq
	}
	return l.Frame.Seq
}

func (l *line) at() clock.Instant {
	switch {
	case l.Op != nil:
		return l.Op.CallAt
	case l.Fact != nil:
		return l.Fact.At
	case l.Disk != nil:
		return l.Disk.At
	case l.Exchange != nil:
		return l.Exchange.At
	case l.HalfOpen != nil:
		return l.HalfOpen.From
	}
	return l.Frame.At
}

// withRecords puts each record, which has no position, before the first line that is not earlier.
func withRecords[T any](lines []line, records []T, lineOf func(*T) line) (all []line) {
	for i := range records {
		next := lineOf(&records[i])
		for len(lines) > 0 && lines[0].at() < next.at() {
			all, lines = append(all, lines[0]), lines[1:]
		}
		all = append(all, next)
	}
	return append(all, lines...)
}

// WriteLines writes the log as lines of JSON, in the order of what happened; an operation
// stands where it was called. So the story can be read from top to bottom, and cut.
func (l *Log) WriteLines(w io.Writer) error {
	var all []line
	for i := range l.Ops {
		all = append(all, line{Op: &l.Ops[i]})
	}
	for i := range l.Facts {
		all = append(all, line{Fact: &l.Facts[i]})
	}
	for i := range l.Frames {
		all = append(all, line{Frame: &l.Frames[i]})
	}
	slices.SortStableFunc(all, func(a, b line) int { return cmp.Compare(a.seq(), b.seq()) })
	all = withRecords(all, l.Disk, func(e *DiskEvent) line { return line{Disk: e} })
	all = withRecords(all, l.Exchanges, func(x *Exchange) line { return line{Exchange: x} })
	all = withRecords(all, l.HalfOpen, func(c *HalfOpen) line { return line{HalfOpen: c} })
	if l.Initial != nil {
		all = slices.Insert(all, 0, line{Initial: l.Initial})
	}
	if l.Annotations != nil {
		all = append(all, line{Annotations: l.Annotations})
	}
	if l.End != nil {
		all = append(all, line{End: l.End})
	}
	out := bufio.NewWriter(w)
	e := json.NewEncoder(out)
	for i := range all {
		if err := e.Encode(&all[i]); err != nil {
			return fmt.Errorf("history: %w", err)
		}
	}
	return out.Flush()
}
