package codecov

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// Own is the -coverpkg of the code that built-in scenarios test.
const Own = self.Module + "/node/...," + self.Module + "/client," + self.Module + "/client/native," + self.Module + "/recipes"

// underTest reports whether an instrumented package counts. The standard library and the simulator do not: a wide
// -coverpkg includes them, but what they execute depends on the worker's earlier runs.
func underTest(p instrumented) bool {
	if p.module != self.Module {
		return p.module != "" && p.module != "std" || p.path == "command-line-arguments"
	}
	path := strings.TrimPrefix(p.path, self.Module+"/")
	top, _, _ := strings.Cut(path, "/")
	return top == "node" && path != "node/bugs" || top == "examples" || slices.Contains([]string{"client", "client/native", "recipes"}, path)
}

// ErrNothingUnderTest says that a build with -cover has no counters that count.
var ErrNothingUnderTest = errors.New("no code under test is instrumented; name its packages with -coverpkg")

// Tally adds up the coverage of a hunt's runs.
type Tally struct {
	packages []*tallied
	counters [][][]*counted // by package, function and block, as Hits numbers them; nil for a package that does not count
}

// tallied is a package under test.
type tallied struct {
	path     string
	blocks   []*counted
	branches []branch
	unread   error // why its source could not be read
}

// counted is a block and what the hunt knows of it.
type counted struct {
	block
	file  string
	id    uint32   // dense, from 0
	entry *counted // the first block of its function
	runs  int      // that reached it
	aside bool     // it runs only with a bug switched on
}

// NewTally prepares for the runs of a program, given its covmeta file. It reads the sources at once, since they may be
// edited during the hunt; go list finds them from dir.
func NewTally(metadata []byte, dir string) (*Tally, error) {
	all, err := decodeMetadata(metadata)
	if err != nil {
		return nil, err
	}
	t := newTally(all)
	if len(t.packages) == 0 {
		return nil, ErrNothingUnderTest
	}
	t.readSources(dir)
	return t, nil
}

func newTally(all []instrumented) *Tally {
	t, id := &Tally{counters: make([][][]*counted, len(all))}, uint32(0)
	for i, p := range all {
		if !underTest(p) || len(p.functions) == 0 {
			continue
		}
		pkg := &tallied{path: p.path}
		for _, f := range p.functions {
			blocks := make([]*counted, len(f.blocks))
			for j, b := range f.blocks {
				blocks[j] = &counted{block: b, file: f.file, id: id}
				blocks[j].entry, id = blocks[0], id+1
			}
			t.counters[i], pkg.blocks = append(t.counters[i], blocks), append(pkg.blocks, blocks...)
		}
		t.packages = append(t.packages, pkg)
	}
	sorting.Func(t.packages, func(a, b *tallied) int { return strings.Compare(a.path, b.path) })
	return t
}

// each calls visit for every block under test that ran.
func (t *Tally) each(h Hits, visit func(b *counted, level byte)) {
	h.each(func(pkg, function, block int, level byte) {
		if pkg < len(t.counters) && function < len(t.counters[pkg]) && block < len(t.counters[pkg][function]) {
			visit(t.counters[pkg][function][block], level)
		}
	})
}

// Add counts a run.
func (t *Tally) Add(h Hits) { t.each(h, func(b *counted, _ byte) { b.runs++ }) }

// AddUncounted marks blocks as reached that ran outside any run, such as those of init functions.
func (t *Tally) AddUncounted(h Hits) { t.each(h, func(b *counted, _ byte) { b.runs = max(b.runs, 1) }) }

// Features returns a small number for each block that a run reached, and one more for each further level of its count.
func (t *Tally) Features(h Hits) []uint32 {
	all := make([]uint32, 0, len(h))
	t.each(h, func(b *counted, level byte) {
		for l := range uint32(level) {
			all = append(all, b.id*Levels+l)
		}
	})
	return all
}

// Report returns the statement coverage of each package, and the error-handling branches that no run reached.
func (t *Tally) Report() *reports.CodeCoverage {
	r := &reports.CodeCoverage{}
	for _, p := range t.packages {
		row := reports.PackageCoverage{Path: p.path}
		for _, b := range p.blocks {
			if !b.aside {
				row.Statements += b.statements
				row.Reached += b.statements * min(b.runs, 1)
			}
		}
		if p.unread != nil {
			row.NoSource = p.unread.Error()
		}
		for _, b := range p.branches {
			if row.ErrorBranches++; b.first.runs > 0 {
				row.ErrorBranchesReached++
				continue
			}
			b.FunctionRan = b.first.entry.runs > 0
			r.Unreached = append(r.Unreached, b.ErrorBranch)
		}
		r.Packages = append(r.Packages, row)
	}
	return r
}

// Profile returns the input of go tool cover. A block's count is the number of runs that reached it.
func (t *Tally) Profile() []byte {
	out := bytes.NewBufferString("mode: count\n")
	for _, p := range t.packages {
		for _, b := range p.blocks {
			if !b.aside {
				fmt.Fprintf(out, "%s:%d.%d,%d.%d %d %d\n", b.file, b.start.line, b.start.column, b.end.line, b.end.column, b.statements, b.runs)
			}
		}
	}
	return out.Bytes()
}
