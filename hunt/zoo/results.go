package zoo

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node/bugs"
)

// Results are those of all bugs and strategies, one for each pair, in order.
type Results []Result

// Load reads the file that Save has written; one that is not there has no results.
func Load(file string) (all Results, err error) {
	b, err := os.ReadFile(file)
	if os.IsNotExist(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	for n := 1; ; n++ {
		var r Result
		if err := d.Decode(&r); err == io.EOF {
			return all, nil
		} else if err != nil {
			return nil, fmt.Errorf("%s: result %d: %w", file, n, err)
		}
		all = append(all, r)
	}
}

// Save writes one line for each result.
func (all Results) Save(file string) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	for _, r := range all {
		if err := e.Encode(r); err != nil {
			return err
		}
	}
	return ownfiles.WriteFile(file, b.Bytes())
}

// With returns the results with one more, which replaces what was known of the same bug and strategy.
func (all Results) With(r Result) Results {
	all = slices.DeleteFunc(slices.Clone(all), func(x Result) bool { return x.Bug == r.Bug && x.Strategy == r.Strategy })
	all = append(all, r)
	sorting.Func(all, func(a, b Result) int {
		return cmp.Or(cmp.Compare(a.Bug, b.Bug), slices.Index(search.Names(), a.Strategy)-slices.Index(search.Names(), b.Strategy))
	})
	return all
}

// Found is how many hunts have found the bug.
func (r Result) Found() (n int) {
	for _, h := range r.Hunts {
		if h.Found {
			n++
		}
	}
	return n
}

// Missed reports whether most have not.
func (r Result) Missed() bool { return math.IsInf(r.Seconds().Median, 1) }

// Where returns the results of which something is true.
func (all Results) Where(is func(Result) bool) Results {
	return slices.DeleteFunc(slices.Clone(all), func(r Result) bool { return !is(r) })
}

// Speed says how much all hunts have done in a second of one processor.
func (all Results) Speed() string {
	var sum Hunt
	for _, r := range all {
		for _, h := range r.Hunts {
			sum.Runs, sum.Events, sum.Ops, sum.CPU = sum.Runs+h.Runs, sum.Events+h.Events, sum.Ops+h.Ops, sum.CPU+h.CPU
		}
	}
	s := max(sum.CPU.Seconds(), 1e-3)
	return fmt.Sprintf("%d runs; on one core %.0f runs/s, %.0f events/s, %.0f checked client operations/s", sum.Runs, float64(sum.Runs)/s, float64(sum.Events)/s, float64(sum.Ops)/s)
}

// Reached is in how many of their runs a server came to the bug's switch.
func (r Result) Reached() (n int) {
	for _, h := range r.Hunts {
		n += h.Reached
	}
	return n
}

// Spread is the median of several hunts, with the least and the most. Of five hunts these have the
// median of all hunts between them with 94 % confidence.
type Spread struct{ Median, Least, Most float64 }

// Runs is how many runs the hunts took; one that found nothing would have taken more than any.
func (r Result) Runs() Spread { return r.spread(func(h Hunt) float64 { return float64(h.Runs) }) }

// Seconds is how much processor time they took.
func (r Result) Seconds() Spread { return r.spread(func(h Hunt) float64 { return h.CPU.Seconds() }) }

func (r Result) spread(of func(Hunt) float64) Spread {
	var all []float64
	for _, h := range r.Hunts {
		if h.Found {
			all = append(all, of(h))
		} else {
			all = append(all, math.Inf(1))
		}
	}
	if len(all) == 0 {
		return Spread{math.Inf(1), math.Inf(1), math.Inf(1)}
	}
	sorting.Values(all)
	return Spread{all[len(all)/2], all[0], all[len(all)-1]}
}

// String writes a spread for people; what was not found has no end.
func (s Spread) String() string {
	short := func(x float64) string {
		switch {
		case math.IsInf(x, 1):
			return "-"
		case x < 10 && x != math.Trunc(x):
			return fmt.Sprintf("%.2f", x)
		}
		return fmt.Sprintf("%.0f", x)
	}
	if s.Least == s.Most {
		return short(s.Median)
	}
	return fmt.Sprintf("%s (%s to %s)", short(s.Median), short(s.Least), short(s.Most))
}

// Total sums up what a strategy made of some bugs.
type Total struct {
	Strategy    string  `json:"strategy"`
	Bugs        int     `json:"bugs"`
	Found       int     `json:"found"`     // in most of the hunts
	KeptBugs    int     `json:"kept_bugs"` // see Kept
	KeptFound   int     `json:"kept_found"`
	MedianCPU   float64 `json:"median_cpu_s"` // of the medians of those that were found
	SlowestCPU  float64 `json:"slowest_cpu_s"`
	Faster      float64 `json:"faster,omitempty"` // than uniform: geometric mean over the bugs that are hard for it
	FasterLeast float64 `json:"faster_least,omitempty"`
	FasterMost  float64 `json:"faster_most,omitempty"`
	Compared    int     `json:"compared,omitempty"`
}

// Totals returns that of each strategy.
func (all Results) Totals() (totals []Total) {
	for _, name := range search.Names() {
		t := Total{Strategy: name}
		var medians []float64
		for _, r := range all {
			if r.Strategy != name {
				continue
			}
			found, kept := 0, 0
			if Kept(r.Bug) {
				kept = 1
			}
			if m := r.Seconds().Median; !math.IsInf(m, 1) {
				medians, found = append(medians, m), 1
			}
			t.Bugs, t.Found, t.KeptBugs, t.KeptFound = t.Bugs+1, t.Found+found, t.KeptBugs+kept, t.KeptFound+kept*found
		}
		if t.Bugs == 0 {
			continue
		}
		if sorting.Values(medians); len(medians) > 0 {
			t.MedianCPU, t.SlowestCPU = medians[len(medians)/2], medians[len(medians)-1]
		}
		t.compare(all.matches(name))
		totals = append(totals, t)
	}
	return totals
}

// hard is how much processor time a bug must take uniform in the median to count in a comparison: of one
// that shows soon, strategies say little.
const hard = 30 * time.Second

// match is how long two strategies took for a bug, in seconds of processor time.
type match struct {
	bug            bugs.Bug
	uniform, other float64
}

func (m match) hard() bool { return m.uniform >= hard.Seconds() }

// matches pairs a strategy's results with those of uniform, for the bugs that are hard for uniform. Both get the smaller
// of their budgets, and a miss counts as that budget. A bug that both missed is left out.
func (all Results) matches(strategy string) (found []match) {
	for _, r := range all {
		i := slices.IndexFunc(all, func(x Result) bool { return x.Bug == r.Bug && x.Strategy == search.Uniform })
		if r.Strategy != strategy || strategy == search.Uniform || i < 0 {
			continue
		}
		budget := min(r.Budget, all[i].Budget).Seconds()
		m := match{r.Bug, min(all[i].Seconds().Median, budget), min(r.Seconds().Median, budget)}
		if m.hard() && min(m.uniform, m.other) < budget {
			found = append(found, m)
		}
	}
	return found
}

// compare says how much faster a strategy is than uniform, with an interval of 95 % by the spread over bugs.
func (t *Total) compare(matches []match) {
	var logs []float64
	for _, m := range matches {
		logs = append(logs, math.Log(m.uniform/m.other))
	}
	n := float64(len(logs))
	if t.Compared = len(logs); n < 3 {
		return
	}
	mean, square := 0.0, 0.0
	for _, x := range logs {
		mean += x / n
	}
	for _, x := range logs {
		square += (x - mean) * (x - mean) / (n - 1)
	}
	away := student(len(logs)-1) * math.Sqrt(square/n)
	t.Faster, t.FasterLeast, t.FasterMost = math.Exp(mean), math.Exp(mean-away), math.Exp(mean+away)
}

// student is how many standard errors to either side of a mean make an interval of 95 %, by Student's t. Few bugs are
// hard, and for few that is far more than two. Beyond the table the interval is a little too wide.
func student(degrees int) float64 {
	table := []float64{12.71, 4.30, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23, 2.20, 2.18, 2.16, 2.14, 2.13}
	return table[min(degrees, len(table))-1]
}
