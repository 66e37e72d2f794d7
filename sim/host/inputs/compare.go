package inputs

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Difference is how the inputs of a replay differ from those of the saved run.
type Difference struct {
	Changed []string // both read them, with other content; the likeliest cause is first
	Added   []string // only the replay read them
	// Dropped counts the files that only the saved run read. A kept plan does not know their DroppedNames.
	Dropped      int
	DroppedNames []string

	SavedProcessor, Processor string
}

type summedFile struct {
	recorded.Input
	sum  string
	size int64
}

// rank puts the project's files first, and /etc last: any two machines differ there, mostly to no effect.
func (f summedFile) rank() int {
	switch {
	case strings.HasPrefix(f.Name, "/etc/"):
		return 2
	case path.IsAbs(f.Name):
		return 1
	}
	return 0
}

// shown returns the real path, unless a file's name is relative to the project or to an image.
func (f summedFile) shown() string {
	if f.Listing != "" {
		return "the list of files in " + f.Path
	}
	if path.IsAbs(f.Name) {
		return f.Path
	}
	return f.Name
}

// byImportance sums the files. An upgrade changes many, and the largest, such as libjvm.so, says best what was upgraded.
func byImportance(read []recorded.Input) (all []summedFile) {
	for _, in := range read {
		sum, size := sumInput(in)
		all = append(all, summedFile{in, sum, size})
	}
	sorting.Stable(all, func(a, b summedFile) int { return cmp.Or(a.rank()-b.rank(), cmp.Compare(b.size, a.size)) })
	return all
}

// Compare reads the files of a replay.
func (s *Sums) Compare(read []recorded.Input) Difference {
	d := Difference{SavedProcessor: s.Processor, Processor: Processor()}
	saved := map[nameHash][]fingerprint{} // roles in different folders may each have a file of one name
	for _, f := range s.fingerprints() {
		saved[f.name()] = append(saved[f.name()], f)
	}
	readAgain := map[nameHash]bool{}
	for _, f := range byImportance(read) {
		now := File{f.Name, f.sum}.fingerprint()
		before, known := saved[now.name()]
		if !known {
			d.Added = append(d.Added, f.shown())
			continue
		}
		readAgain[now.name()] = true
		if !slices.Contains(before, now) {
			d.Changed = append(d.Changed, f.shown())
		}
	}
	d.Dropped = len(saved) - len(readAgain)
	for _, f := range s.Files {
		if !readAgain[f.fingerprint().name()] {
			d.DroppedNames = append(d.DroppedNames, f.Name)
		}
	}
	return d
}

// String explains why two runs of one plan differ. A file that only one of them read may be the cause or an effect.
func (d Difference) String() string {
	var parts []string
	if len(d.Changed) > 0 {
		parts = append(parts, some(d.Changed)+" changed")
	}
	if d.Processor != d.SavedProcessor {
		parts = append(parts, fmt.Sprintf("the processor was %q and is %q", d.SavedProcessor, d.Processor))
	}
	if len(parts) == 0 {
		parts = append(parts, "the processor and the files that both runs read are the same, so check the scenario and its variables")
	}
	if len(d.Added) > 0 {
		parts = append(parts, "only this run read "+some(d.Added))
	}
	if len(d.DroppedNames) > 0 {
		parts = append(parts, "only the saved run read "+some(d.DroppedNames))
	} else if d.Dropped > 0 {
		parts = append(parts, fmt.Sprintf("this run did not read %d of the saved run's files", d.Dropped))
	}
	return strings.Join(parts, "; ")
}

func some(names []string) string {
	const most = 5
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}
