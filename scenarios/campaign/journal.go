package campaign

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// Journal keeps what workers have answered, in the order in which a hunt has asked. A hunt asks the same again if it
// is told the same; so one that was cut off is resumed by beginning anew, with the journal answering for as long as it
// can. Counts, findings and what a strategy has learnt come back by the code that made them.
//
// It is a directory of pages, each of which appears whole: a crash costs the last few seconds. A nil
// Journal knows nothing and keeps nothing.
type Journal struct {
	// Every is how often a page is written. It may be changed before the hunt.
	Every time.Duration

	out, dir string
	old      int // pages of the hunt that is resumed

	// Of the goroutine that starts runs.
	read     int
	recalled []worker.Answer

	// Of the one that takes their outcomes.
	pages   int
	fresh   []json.RawMessage
	written time.Time
}

// OpenJournal opens that of a hunt under its output directory. Build tells the program that runs the plans from all others:
// what one has answered says nothing of the next. Unless the hunt is to resume, what was there is dropped.
func OpenJournal(out, build string, c Config, resume bool) (*Journal, error) {
	id := sha256.New()
	fmt.Fprintln(id, build, c.From, c.Only, c.Shard, c.Strategy, c.Bugs, c.Schedule)
	for _, s := range c.Scenarios {
		fmt.Fprintln(id, s.Name)
	}
	j := &Journal{Every: 5 * time.Second, out: out, dir: filepath.Join(out, fmt.Sprintf("journal-%.6x", id.Sum(nil))), written: time.Now()}
	if !resume {
		return j, j.Remove()
	}
	for ; ; j.old++ {
		if _, err := os.Stat(j.page(j.old)); errors.Is(err, fs.ErrNotExist) {
			j.pages = j.old
			return j, nil
		} else if err != nil {
			return nil, err
		}
	}
}

// Resumes reports whether anything is known already.
func (j *Journal) Resumes() bool { return j.old > 0 }

// Remove drops the journal, when all that came of its hunt is saved.
func (j *Journal) Remove() error { return os.RemoveAll(j.dir) }

func (j *Journal) page(n int) string { return filepath.Join(j.dir, fmt.Sprintf("%06d.json.gz", n)) }

// start asks for the next run of a hunt, unless its answer is known, and calls over when the result is there.
func (j *Journal) start(r Runner, q worker.Request, over func()) chan result {
	c := make(chan result, 1)
	x := j.recall()
	go func() {
		defer over()
		if !x.recalled {
			x.Answer, x.err = r.Ask(q)
		}
		c <- x
	}()
	return c
}

func (j *Journal) recall() result {
	for j != nil && len(j.recalled) == 0 && j.read < j.old {
		var err error
		if j.recalled, err = readPage(j.page(j.read)); err != nil {
			return result{recalled: true, err: fmt.Errorf("%s: %w; remove it, and the hunt resumes from there", j.page(j.read), err)}
		}
		j.read++
	}
	if j == nil || len(j.recalled) == 0 {
		return result{}
	}
	x := result{Answer: j.recalled[0], recalled: true}
	j.recalled = j.recalled[1:]
	return x
}

func readPage(file string) ([]worker.Answer, error) {
	packed, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	var text bytes.Buffer
	if _, err := text.ReadFrom(r); err != nil { // to its end, where the checksum is
		return nil, err
	}
	var all []worker.Answer
	if err := json.Unmarshal(text.Bytes(), &all); err != nil {
		return nil, err
	}
	return all, nil
}

// keep adds the next result, and returns what is wrong with it, or with keeping it.
func (j *Journal) keep(x result) error {
	if j == nil || x.recalled || x.err != nil {
		return x.err
	}
	line, err := json.Marshal(x.Answer)
	if j.fresh = append(j.fresh, line); err != nil || time.Since(j.written) < j.Every {
		return err
	}
	return j.flush()
}

// flush writes a page. One that an earlier hunt has left behind a gap goes first: it would not follow this one.
func (j *Journal) flush() error {
	if j == nil || len(j.fresh) == 0 {
		return nil
	}
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestSpeed) // which is a level
	if err := errors.Join(json.NewEncoder(w).Encode(j.fresh), w.Close(), MakeOut(j.out), os.MkdirAll(j.dir, 0o777), os.RemoveAll(j.page(j.pages+1))); err != nil {
		return err
	}
	j.pages, j.fresh, j.written = j.pages+1, nil, time.Now()
	return WriteFile(j.page(j.pages-1), packed.Bytes())
}
