package view

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// A new run shows the times and modes that files have here. A saved plan has those that its run showed, and a replay shows
// them again, but only if none of those files has other content now: a build must always see an edit.

// checkout is the state of that.
type checkout struct {
	shiftDays int
	date      time.Time            // see Date
	saved     map[string]savedFile // by simulated path; nil after an edit
	seen      map[string]*seenFile // likewise
	missing   map[string]bool      // the real paths that programs have looked for in vain
}

type savedFile struct {
	recorded.CheckoutFile
	here int64 // its real time on this machine
}

type seenFile struct {
	file     string
	mode     fs.FileMode
	modified int64 // before the shift
	isOpened bool
}

// started is read before any synctest bubble exists.
var started = time.Now()

// shiftFor returns by how many days all files must be aged to be older than a run's date. Otherwise a rebuilt object file
// would be older than the last binary, and make would not link it. Whole decades keep a seed's run the same from day to day.
func shiftFor(date time.Time) (days int) {
	const decade = 3653
	for !date.IsZero() && !started.UTC().AddDate(0, 0, -days).Before(date) {
		days += decade
	}
	return days
}

// Era returns a text that changes with the way in which real times are shown.
func (v *View) Era() string {
	if v.date.IsZero() {
		return fmt.Sprint(v.shiftDays)
	}
	return fmt.Sprint(v.shiftDays, v.date.Unix())
}

// Date returns the date that replaces the plan's, or the zero time. The view may be nil.
func (v *View) Date() time.Time {
	if v == nil {
		return time.Time{}
	}
	return v.date
}

// Later returns a saved checkout with a date after the real times of all that the run has seen. With realTimes it shows those times.
func (v *View) Later(runDate time.Time, realTimes bool) *recorded.Checkout {
	const day = 24 * time.Hour
	c := v.Checkout()
	c.Path, c.Date = v.shownPath, runDate
	for _, f := range v.seen {
		if next := time.Unix(0, f.modified).UTC().Truncate(day).Add(day); next.After(c.Date) {
			c.Date = next
		}
	}
	if realTimes {
		c.ShiftDays = 0
	}
	return c
}

// earliest is the oldest time that is shown. A zip file can hold none before 1980.
var earliest = time.Date(1980, 1, 2, 0, 0, 0, 0, time.UTC)

// Shifted returns the time that programs see for a real one.
func (v *View) Shifted(real time.Time) time.Time {
	shifted := time.Unix(real.Unix()-int64(v.shiftDays)*24*60*60, int64(real.Nanosecond()))
	if shifted.Before(earliest) {
		return earliest
	}
	if !v.date.IsZero() && !shifted.Before(v.date) { // a file that the run which chose the date did not see
		return v.date.Add(-time.Second)
	}
	return shifted
}

// restore takes over the times and modes of a saved run, unless one of its files has been edited.
func (v *View) restore(c *recorded.Checkout) {
	saved := map[string]savedFile{}
	for _, f := range c.Files {
		name := v.absolute(f.Name)
		info, err := os.Stat(v.Real(name))
		if err != nil { // a build sees that by itself
			continue
		}
		if v.summarize(v.Real(name)).sum != f.Sum {
			return
		}
		saved[name] = savedFile{f, info.ModTime().UnixNano()}
	}
	v.saved, v.shiftDays, v.date = saved, c.ShiftDays, c.Date
}

// absolute returns the simulated path of a file in a checkout.
func (v *View) absolute(name string) string {
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	return v.unmask(path.Join(v.project, name))
}

// see returns the attributes of a file for this run, which do not change once they have been shown.
func (v *View) see(name, file string, real Attributes) *seenFile {
	if f := v.seen[name]; f != nil {
		return f
	}
	f := &seenFile{file: file, mode: real.Mode, modified: real.Modified.UnixNano()}
	if saved, ok := v.saved[name]; !ok {
		f.modified = v.amongSaved(f.modified)
	} else if saved.Modified != f.modified { // otherwise it is the very file, and another mode is the user's doing
		f.modified = saved.Modified
		if saved.Mode&executable == f.mode&executable {
			f.mode = saved.Mode.Perm() | f.mode.Type()
		}
	}
	v.seen[name] = f
	return f
}

// amongSaved takes the real time of a file that the saved run did not see, such as the output of a later build. The result
// is before the saved time of each file that is really newer.
func (v *View) amongSaved(real int64) int64 {
	var lead int64
	for _, f := range v.saved {
		if f.here > real {
			lead = max(lead, f.here-f.Modified)
		}
	}
	return real - lead
}

// SeenFiles returns the real paths of the regular files whose times the run has seen, and of those that it has looked for
// in vain, sorted. The view may be nil.
func (v *View) SeenFiles() (files []string) {
	if v == nil {
		return nil
	}
	for _, f := range v.seen {
		if f.mode.IsRegular() {
			files = append(files, f.file)
		}
	}
	files = slices.AppendSeq(files, maps.Keys(v.missing))
	sorting.Values(files)
	return files
}

// NoteMissing records that a program has looked for a real path that does not exist. V may be nil.
func (v *View) NoteMissing(file string) {
	if v == nil {
		return
	}
	if v.missing == nil {
		v.missing = map[string]bool{}
	}
	v.missing[file] = true
}

// maxSavedFiles bounds a plan whose run walks a large tree. The files in the project have precedence.
const maxSavedFiles = 2000

// Checkout returns what the run has seen so far, for its saved plan. It is nil for a view that is nil or uniform.
func (v *View) Checkout() *recorded.Checkout {
	if v == nil || v.uniform {
		return nil
	}
	var inside, outside []recorded.CheckoutFile
	entered := v.enteredDirs()
	for _, name := range sorting.Keys(v.seen) {
		seen := v.seen[name]
		f := recorded.CheckoutFile{Name: name, Mode: seen.mode.Perm(), Modified: seen.modified, Sum: v.summarize(seen.file).sum}
		if Within(name, v.outermost) {
			relative, _ := filepath.Rel(v.project, name)
			f.Name = cmp.Or(relative, name)
			if seen.mode.IsDir() && !entered[name] && !Within(v.project, name) {
				f.Name = path.Join(path.Dir(f.Name), masked(path.Base(name)))
			}
			inside = append(inside, f)
		} else {
			outside = append(outside, f)
		}
	}
	files := append(inside, outside...)
	return &recorded.Checkout{
		Dir: strings.TrimPrefix(v.project, Root+"/"), Path: v.usedPath(), ShiftDays: v.shiftDays, Date: v.date,
		Files: files[:min(len(files), maxSavedFiles)],
	}
}
