package campaign

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"regexp"
)

// A plan has no largest size, because its operations carry users' data. But only zoobreak writes large ones, so a large file
// must begin as zoobreak's do. Nothing larger than hugePlan can pass through a hunt, which sends its plan with each run.
const (
	largePlan = 32 << 20
	hugePlan  = 1 << 30
)

var planBeginning = regexp.MustCompile(`^\W*\{\s*"(repro|version)"\s*:\s*\d+\s*,\s*"(package|tags|rule|tier|engine|go|plan|scenario)"`)

// tooLargeError is about a file that was not read.
type tooLargeError struct {
	path  string
	limit int
}

func (e *tooLargeError) Error() string {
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
	if info, err := f.Stat(); err == nil && info.Size() > hugePlan {
		return nil, &tooLargeError{path, hugePlan}
	}
	text, err := io.ReadAll(io.LimitReader(f, largePlan+1))
	if err != nil || len(text) <= largePlan {
		return text, err
	}
	if !planBeginning.Match(bytes.ReplaceAll(text[:1024], []byte{0}, nil)) { // without the zeros of UTF-16
		return nil, &tooLargeError{path, largePlan}
	}
	all := bytes.NewBuffer(text)
	if _, err = all.ReadFrom(io.LimitReader(f, hugePlan-largePlan)); all.Len() > hugePlan {
		return nil, &tooLargeError{path, hugePlan}
	}
	return all.Bytes(), err
}
