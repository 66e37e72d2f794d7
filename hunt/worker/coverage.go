package worker

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// CoverageMetadata returns the covmeta file that describes the workers' coverage counters. It starts one worker and
// lets it end, because a test binary writes that file only when it exits.
func (p *Pool) CoverageMetadata() ([]byte, error) {
	dir, err := os.MkdirTemp("", "zoobreak-coverage-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	ended := p.RunIdle("GOCOVERDIR=" + dir)
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), "covmeta.") {
			return os.ReadFile(filepath.Join(dir, e.Name()))
		}
	}
	if errors.Is(ended, trial.ErrDeadline) {
		return nil, trial.ErrDeadline
	}
	return nil, errors.Join(errors.New("a worker wrote no coverage metadata"), ended, err)
}

// coverageWarning is what an instrumented program prints at its start. It never explains a crash.
const coverageWarning = "warning: GOCOVERDIR not set, no coverage data emitted\n"
