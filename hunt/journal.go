package hunt

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/sim/host/readset"
)

// Journal keeps what workers have answered, in the order in which a hunt has asked. A hunt asks the same again if it
// is told the same; so one that was cut off is resumed by beginning anew, with the journal answering for as long as it
// can. Counts, findings and what a strategy has learnt come back by the code that made them.
//
// It is a directory of pages, which count up to the first that is missing or damaged: a crash costs the last
// few seconds. Whatever is in doubt is run again. A nil Journal knows nothing and keeps nothing.
type Journal struct {
	// Every is how often a page is written. It may be changed before the hunt.
	Every time.Duration
	// Failed, if set, is told why a page cannot be written. The hunt goes on, and nothing more is kept.
	Failed func(error)

	// From is the first seed of the hunt. A hunt for a time that is resumed must use it, whichever seed it was opened with.
	From uint64

	out, dir string
	timed    bool
	old      int // pages of the hunt that is resumed

	// Of the goroutine that starts runs.
	read     int
	recalled []entry

	// Of the one that takes their outcomes.
	pages   int
	fresh   [][]byte // entries, as JSON
	written time.Time
	failed  bool

	// The stored inputs include those of every run on a stored page.
	inputs readset.Local
	pool   *worker.Pool
	opened time.Time

	// Stale, if set, says why the journal of the interrupted hunt was dropped.
	Stale error
}

// entry is an answer, and a digest of what was asked: two hunts that write to one journal put its pages out of step.
type entry struct {
	Request uint64     `json:"request"`
	Answer  seedResult `json:"answer"`
}

// answers reports whether the entry stands for a run. A worker that was lost may have gone down with its hunt.
func (e entry) answers(request uint64) bool {
	return e.Request == request && !slices.ContainsFunc(e.Answer.Outcome.Checks, func(c outcome.Check) bool { return c.Name == "worker" })
}

// OpenJournal opens that of a hunt under its output directory. Build tells the program that runs the plans from all others:
// what one has answered says nothing of the next. Unless the hunt is to resume, what was there is dropped.
func OpenJournal(out, build string, c Config, resume bool) (*Journal, error) {
	id, from, timed := sha256.New(), c.From, c.For > 0 && c.Shard.Of == 0
	if timed {
		from = 0
	}
	fmt.Fprintln(id, build, from, c.To, c.For, c.KeepGoing, c.FirstOnly, c.Only, c.Shard, c.Strategy, c.Bugs, c.Schedule)
	for _, s := range c.Scenarios {
		fmt.Fprintln(id, s.Name)
	}
	j := &Journal{Every: 5 * time.Second, From: c.From, timed: timed, out: out, dir: filepath.Join(out, fmt.Sprintf("journal-%.6x", id.Sum(nil))), written: time.Now()}
	j.inputs, j.pool, j.opened = readset.Local{}, c.Pool, time.Now()
	if resume && j.unpack(0) != nil {
		j.Stale = j.loadInputs()
	}
	if !resume || j.Stale != nil {
		return j, j.Remove()
	}
	if text, _ := os.ReadFile(j.firstSeedFile()); timed {
		first, err := strconv.ParseUint(string(text), 10, 64)
		if err != nil {
			return j, j.Remove()
		}
		j.From = first
	}
	for j.unpack(j.old) != nil {
		j.old++
	}
	j.pages = j.old
	return j, nil
}

// Resumes reports whether anything is known already.
func (j *Journal) Resumes() bool { return j.old > 0 }

// Remove drops the journal, when all that came of its hunt is saved.
func (j *Journal) Remove() error { return os.RemoveAll(j.dir) }

func (j *Journal) firstSeedFile() string { return filepath.Join(j.dir, "first-seed") }

func (j *Journal) page(n int) string { return filepath.Join(j.dir, fmt.Sprintf("%06d.json.gz", n)) }

// prepare returns the function that runs the next job of a hunt, unless its result is known. Jobs must be prepared in order, and
// may then be run in any.
func (j *Journal) prepare(next job, run func(job) (seedResult, error)) func() result {
	e, there := j.recall()
	return func() result {
		x := result{seedResult: e.Answer, request: digestOf(next), journaled: there}
		if !there || !e.answers(x.request) {
			x.seedResult, x.err = run(next)
		}
		return x
	}
}

func digestOf(j job) uint64 {
	h := fnv.New64a()
	fmt.Fprintf(h, "%s %v", j.first.Of.Name, j.seed)
	if j.outline != nil {
		h.Write(j.outline.Compact())
	}
	return h.Sum64()
}

// recall returns the next entry of the hunt that is resumed.
func (j *Journal) recall() (e entry, there bool) {
	for ; j != nil && len(j.recalled) == 0 && j.read < j.old; j.read++ {
		var page []entry
		if json.Unmarshal(j.unpack(j.read), &page) == nil {
			j.recalled = page
		}
	}
	if j == nil || len(j.recalled) == 0 {
		return e, false
	}
	e, j.recalled = j.recalled[0], j.recalled[1:]
	return e, true
}

// unpack returns the text of a page, or nil if that is not there, whole and with the right checksum.
func (j *Journal) unpack(page int) []byte {
	packed, _ := os.ReadFile(j.page(page))
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil
	}
	text, err := io.ReadAll(r)
	if err != nil {
		return nil
	}
	return text
}

// keep adds the next result, and returns what is wrong with it, or with keeping it.
func (j *Journal) keep(x result) error {
	if j == nil || j.failed || x.journaled || x.err != nil {
		return x.err
	}
	if o := *x.Outcome; o.History != nil { // it is large, and a replay gives it again
		o.Plan, o.History = nil, nil
		x.Outcome = &o
	}
	line, err := json.Marshal(entry{x.request, x.seedResult})
	if j.fresh = append(j.fresh, line); err != nil || time.Since(j.written) < j.Every {
		return err
	}
	j.flush()
	return nil
}

// flush writes what there is, if it can.
func (j *Journal) flush() {
	if j == nil || j.failed || len(j.fresh) == 0 {
		return
	}
	err := j.write()
	j.failed = err != nil
	if !j.failed {
		return
	}
	os.Remove(j.dir) // if no page has fitted
	if j.Failed != nil {
		j.Failed(err)
	}
}

// write writes a page. One that an earlier hunt has left behind a gap goes first: it would not follow this one.
func (j *Journal) write() error {
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestSpeed)     // which is a level
	fmt.Fprintf(w, "[%s]", bytes.Join(j.fresh, []byte(","))) // Close has its error
	if err := MakeOut(j.out); err != nil {                   // MkdirAll would make it without its mark
		return err
	}
	if err := errors.Join(w.Close(), os.MkdirAll(j.dir, 0o777), os.RemoveAll(j.page(j.pages+1))); err != nil {
		return err
	}
	if err := j.saveInputs(); err != nil {
		return err
	}
	if j.timed && j.pages == 0 {
		if err := ownfiles.WriteFile(j.firstSeedFile(), strconv.AppendUint(nil, j.From, 10)); err != nil {
			return err
		}
	}
	j.pages, j.fresh, j.written = j.pages+1, nil, time.Now()
	return ownfiles.WriteFile(j.page(j.pages-1), packed.Bytes())
}

func (j *Journal) inputsFile() string { return filepath.Join(j.dir, "inputs.json") }

// loadInputs returns an error unless all that the journal's runs have read is unchanged.
func (j *Journal) loadInputs() error {
	var stored readset.Local
	text, _ := os.ReadFile(j.inputsFile())
	if json.Unmarshal(text, &stored) != nil || stored == nil {
		return fmt.Errorf("%s is missing or damaged", j.inputsFile())
	}
	if err := stored.Check(); err != nil {
		return err
	}
	j.inputs = stored
	return nil
}

func (j *Journal) saveInputs() error {
	if j.pool != nil {
		j.inputs.Add(j.pool.Inputs(), j.opened)
	}
	return ownfiles.WriteFile(j.inputsFile(), encode(j.inputs))
}
