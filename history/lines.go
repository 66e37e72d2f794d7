package history

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
)

// line is one record of a log: exactly one field is set.
type line struct {
	Op    *Op    `json:"op,omitempty"`
	Fact  *Fact  `json:"fact,omitempty"`
	Frame *Frame `json:"frame,omitempty"`
	End   *End   `json:"end,omitempty"`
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

// ReadLines reads what WriteLines writes, and says in which line something is wrong. The log
// is valid: see Validate.
func ReadLines(r io.Reader) (*Log, error) {
	l := &Log{}
	s := bufio.NewScanner(r)
	s.Buffer(nil, maxLine)
	for n := 1; s.Scan(); n++ {
		if err := l.readLine(s.Bytes()); err != nil {
			return nil, fmt.Errorf("history: line %d: %w", n, err)
		}
	}
	if err := s.Err(); err != nil {
		return nil, fmt.Errorf("history: %w", err)
	}
	l.resume()
	return l, l.Validate()
}

// maxLine is longer than the longest frame of the protocol in base 64.
const maxLine = 4 << 20

func (l *Log) readLine(b []byte) error {
	var x line
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&x); err != nil {
		return err
	}
	switch {
	case x.End != nil && x != (line{End: x.End}):
		return fmt.Errorf("end must be alone on its line")
	case x.End != nil:
		l.End = x.End
	case x.Op != nil && x.Fact == nil && x.Frame == nil:
		l.Ops = append(l.Ops, *x.Op)
	case x.Fact != nil && x.Op == nil && x.Frame == nil:
		l.Facts = append(l.Facts, *x.Fact)
	case x.Frame != nil && x.Op == nil && x.Fact == nil:
		l.Frames = append(l.Frames, *x.Frame)
	default:
		return fmt.Errorf("it must be one of op, fact and frame")
	}
	return nil
}
