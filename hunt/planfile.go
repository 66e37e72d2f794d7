package hunt

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"regexp"

	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

// A plan has no largest size, because its operations carry users' data. But only zoobreak writes large ones, so a large file
// must begin as zoobreak's do. Nothing larger than hugePlan can pass through a hunt, which sends its plan with each run.
const (
	largePlan = 32 << 20
	hugePlan  = 1 << 30
)

// copiesOfPlan is the least memory that reading a plan takes, as a multiple of its size.
const copiesOfPlan = 7

var planBeginning = regexp.MustCompile(`^\W*\{\s*"(repro|version)"\s*:\s*\d+\s*,\s*"(package|tags|rule|tier|engine|go|plan|scenario)"`)

// tooLargeError is about a file that was not read.
type tooLargeError struct {
	path  string
	limit int
	// forMemory says that the limit follows from this process's memory.
	forMemory bool
}

func (e *tooLargeError) Error() string {
	if e.forMemory {
		return fmt.Sprintf("%s: it has more than %d MiB, which is too much for the memory limit of this process; raise that, or move it elsewhere", e.path, e.limit>>20)
	}
	return fmt.Sprintf("%s: it has more than %d MiB, and is not a plan; move it elsewhere", e.path, e.limit>>20)
}

// TooLarge lets other packages of this module recognize the error.
func (*tooLargeError) TooLarge() {}

// readPlanFile is os.ReadFile for a file that may be anything, such as a dump that was left among the plans.
func readPlanFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	fits := max(largePlan, int(min(memlimit.Room()/copiesOfPlan, hugePlan)))
	tooLarge := &tooLargeError{path: path, limit: fits, forMemory: fits < hugePlan}
	if info, err := f.Stat(); err == nil && info.Size() > hugePlan {
		return nil, &tooLargeError{path: path, limit: hugePlan}
	} else if err == nil && info.Size() > int64(fits) {
		return nil, tooLarge
	}
	text, err := io.ReadAll(io.LimitReader(f, largePlan+1))
	if err != nil || len(text) <= largePlan {
		return text, err
	}
	if start, err := textfile.Decode(text[:1024]); err != nil || !planBeginning.Match(start) {
		return nil, &tooLargeError{path: path, limit: largePlan}
	}
	all := bytes.NewBuffer(text)
	if _, err = all.ReadFrom(io.LimitReader(f, int64(fits-largePlan))); all.Len() > fits {
		return nil, tooLarge
	}
	return all.Bytes(), err
}
