package hunt

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/host/readset"
)

// resultFormat is the version of the files that this code writes and reads.
const resultFormat = 1

// resultHead is the first line of a file.
type resultHead struct {
	Type     string            `json:"type"` // campaign
	Format   int               `json:"format"`
	Ranges   []Range           `json:"ranges"`
	Shards   []Shard           `json:"shards,omitempty"`
	Canary   *Canary           `json:"canary,omitempty"`
	Unseen   int               `json:"unseen,omitempty"`
	Warnings []reports.Warning `json:"warnings,omitempty"`
	Program
	Inputs readset.Portable `json:"inputs,omitempty"`
}

// resultLine is any other line.
type resultLine struct {
	Run     *Run  `json:"run,omitempty"`
	Finding *Told `json:"finding,omitempty"`
}

// Save writes the result as JSON lines: the program, the runs, the findings. The file
// appears whole or not at all.
func (r *Result) Save(file string) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(resultHead{"campaign", resultFormat, r.Ranges, r.Shards, r.Canary, r.Unseen, r.Warnings, r.Program, r.Inputs})
	for i := range r.Runs {
		err = errors.Join(err, e.Encode(resultLine{Run: &r.Runs[i]}))
	}
	for _, f := range r.Findings {
		f.Out = seenFrom(filepath.Dir(file), f.Out)
		err = errors.Join(err, e.Encode(resultLine{Finding: &f}))
	}
	if err != nil {
		return err
	}
	return ownfiles.WriteNamed(file, b.Bytes())
}

// seenFrom returns the way from one directory to another; none if that is not known.
func seenFrom(from, to string) string {
	start, err := filepath.Abs(from)
	end, err2 := filepath.Abs(to)
	way, err3 := filepath.Rel(start, end)
	if to == "" || errors.Join(err, err2, err3) != nil {
		return ""
	}
	return filepath.ToSlash(way)
}

// LoadResult reads what Save has written, and says what is wrong with it, if anything is.
func LoadResult(file string) (*Result, error) {
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	r, err := readResult(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	for i, x := range r.Findings {
		if x.Out != "" {
			r.Findings[i].Out = filepath.Join(filepath.Dir(file), x.Out)
		}
	}
	return r, nil
}

func readResult(file []byte) (*Result, error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	var r *Result
	d := &jsonplace.Decoder{IgnoreCase: true}
	for n, line := range textfile.Lines(text) {
		if r == nil {
			r, err = readHead(d, n, line)
		} else {
			err = r.readEntry(d, n, line)
		}
		if err != nil {
			return nil, err
		}
	}
	if r == nil {
		return nil, errors.New("it is empty")
	}
	r.sort()
	return r, r.unique()
}

func readHead(d *jsonplace.Decoder, n int, line []byte) (*Result, error) {
	var kind struct{ Type string }
	if json.Unmarshal(line, &kind) != nil || kind.Type != "campaign" {
		return nil, fmt.Errorf("line %d: not the result of a hunt, which hunt --result writes", n)
	}
	var head resultHead
	if err := d.DecodeAt(n, line, &head); err != nil {
		return nil, err
	}
	if head.Format != resultFormat {
		return nil, fmt.Errorf("line %d: format is %d; this zoobreak reads %d", n, head.Format, resultFormat)
	}
	return &Result{
		Program: head.Program, Ranges: head.Ranges, Shards: head.Shards, Canary: head.Canary,
		Unseen: head.Unseen, Warnings: head.Warnings, Inputs: head.Inputs,
	}, nil
}

func (r *Result) readEntry(d *jsonplace.Decoder, n int, line []byte) error {
	var l resultLine
	switch err := d.DecodeAt(n, line, &l); {
	case err != nil:
		return err
	case (l.Run == nil) == (l.Finding == nil):
		return fmt.Errorf("line %d: it must be either a run or a finding", n)
	case l.Run != nil:
		r.Runs = append(r.Runs, *l.Run)
	default:
		r.Findings = append(r.Findings, *l.Finding)
	}
	return nil
}

// unique says which run the result has twice, if any: it would count twice.
func (r *Result) unique() error {
	for i := 1; i < len(r.Runs); i++ {
		if a, b := r.Runs[i-1], r.Runs[i]; a.Scenario == b.Scenario && a.Seed.Compare(b.Seed) == 0 {
			return fmt.Errorf("seed %v of scenario %s occurs twice", a.Seed, a.Scenario)
		}
	}
	return nil
}

// readLine decodes one line; io.EOF is the end of the file, and half a line an error.
func readLine(in *bufio.Reader, v any) error {
	line, err := in.ReadBytes('\n')
	switch {
	case err == io.EOF && len(line) == 0:
		return io.EOF
	case err != nil:
		return fmt.Errorf("the line is truncated: %w", io.ErrUnexpectedEOF)
	}
	d := json.NewDecoder(bytes.NewReader(line))
	d.DisallowUnknownFields()
	return d.Decode(v)
}

// compact returns JSON in one line.
func compact(b []byte) json.RawMessage {
	var out bytes.Buffer
	if err := json.Compact(&out, b); err != nil {
		panic("campaign: a plan is not valid JSON: " + err.Error())
	}
	return out.Bytes()
}
