package callsites

import (
	"os"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// MinSleep is the shortest sleep that is kept. Shorter ones are waits for replies, or the pauses of a loop.
const MinSleep = 250 * time.Millisecond

// Store has the call sites of one run.
type Store struct {
	files map[string]string // where to read each file
	sites map[uint64]Site   // by position
}

// Site is the user's calls that led to a step, innermost first.
type Site struct {
	Lines     []recorded.Line
	Inherited bool            // see recorded.Site
	Library   []recorded.Line // likewise
}

// NewStore returns an empty one.
func NewStore() *Store { return &Store{files: map[string]string{}, sites: map[uint64]Site{}} }

// Locate says where to read the file of a Line.
func (s *Store) Locate(file, real string) { s.files[file] = real }

// Place gives a call site to the operation or fact at a position.
func (s *Store) Place(position uint64, site Site) { s.sites[position] = site }

// Has reports whether Place was called for a position.
func (s *Store) Has(position uint64) bool {
	_, has := s.sites[position]
	return has
}

// Annotate writes down the call sites.
func (s *Store) Annotate(a *recorded.Annotations) {
	a.HasSites = true
	for _, position := range sorting.Keys(s.sites) {
		site := s.sites[position]
		if id := s.Keep(a, site.Lines); id != 0 || len(site.Library) > 0 {
			a.Sites = append(a.Sites, recorded.Site{Position: position, Stack: id, Inherited: site.Inherited, Library: s.Keep(a, site.Library)})
		}
	}
}

// Keep adds a stack and its source to the annotations, unless they have it. An empty one has the id 0.
func (s *Store) Keep(a *recorded.Annotations, lines []recorded.Line) recorded.StackID {
	i := slices.IndexFunc(a.Stacks, func(s []recorded.Line) bool { return slices.Equal(s, lines) })
	if i >= 0 || len(lines) == 0 {
		return recorded.StackID(i + 1)
	}
	for _, l := range lines {
		if !slices.ContainsFunc(a.Sources, func(x recorded.Excerpt) bool { return x.Around == l }) {
			a.Sources = append(a.Sources, excerpt(l, s.files[l.File]))
		}
	}
	a.Stacks = append(a.Stacks, lines)
	return recorded.StackID(len(a.Stacks))
}

// excerpt returns the source around a line. It has no text if the file cannot be read.
func excerpt(l recorded.Line, file string) recorded.Excerpt {
	const margin = 5
	x := recorded.Excerpt{Around: l, First: max(1, l.Number-margin)}
	source, err := os.ReadFile(file)
	lines := strings.Split(strings.TrimRight(strings.ReplaceAll(string(source), "\r\n", "\n"), "\n"), "\n")
	if err == nil && l.Number <= len(lines) {
		x.Text = lines[x.First-1 : min(len(lines), l.Number+margin)]
	}
	return x
}

// LastPosition returns that of a history that is being written. It looks only at the latest operations, which is exact unless
// a reply has taken long.
func LastPosition(log *history.Log) (last uint64) {
	const latest = 32
	for i := max(0, len(log.Ops)-latest); i < len(log.Ops); i++ {
		last = max(last, log.Ops[i].Call, log.Ops[i].Return)
	}
	if n := len(log.Facts); n > 0 {
		last = max(last, log.Facts[n-1].Seq)
	}
	return last
}
