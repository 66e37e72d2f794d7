package hunt

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/release"
	"github.com/zoobreak/zoobreak/net/pcapng"
	"github.com/zoobreak/zoobreak/reports"
)

// Open reads the directory of a finding, of this version or an older one, as reports render it.
func Open(dir string) (f reports.Finding, err error) {
	var record reports.Record
	if err := readJSON(filepath.Join(dir, FindingFile), &record); err != nil {
		return f, err
	}
	o, err := LoadOutcome(dir)
	if err != nil {
		return f, err
	}
	upgradePanic(&record.Finding)
	f = reportOf(record, o)
	if err := readJSON(filepath.Join(dir, AnalysisFile), &f.Analysis); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return f, err
	}
	file := filepath.Join(dir, TraceFile)
	b, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return f, nil
	}
	if err != nil {
		return f, err
	}
	trace, err := decodeTrace(b)
	if err != nil {
		return f, fmt.Errorf("%s: %w", file, err)
	}
	f.Messages = messages(o.History, trace)
	return f, nil
}

// LoadOutcome reads what SaveOutcome has written. Older versions kept the history, and the plan, in the
// outcome itself.
func LoadOutcome(dir string) (*outcome.Outcome, error) {
	o := &outcome.Outcome{}
	if err := readJSON(filepath.Join(dir, OutcomeFile), o); err != nil {
		return nil, err
	}
	if o.Plan == nil {
		if err := readJSON(filepath.Join(dir, PlanFile), &o.Plan); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	file := filepath.Join(dir, HistoryFile)
	b, err := os.ReadFile(file)
	if o.History != nil || errors.Is(err, fs.ErrNotExist) {
		return o, nil
	}
	if err == nil { // a history that no checker would accept can still be told
		if o.History, err = history.ReadLines(bytes.NewReader(b)); o.History != nil {
			return o, loadTraffic(dir, o.History)
		}
	}
	return nil, fmt.Errorf("%s: %w", file, err)
}

// loadTraffic reads the capture, which only findings of real processes have.
func loadTraffic(dir string, log *history.Log) (err error) {
	log.Traffic, err = os.ReadFile(filepath.Join(dir, pcapng.File))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

func readJSON(file string, into any) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	// A later release may have added fields.
	d := jsonplace.Decoder{IgnoreCase: true, IgnoreUnknown: true}
	if err := d.Decode(b, into); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}

// module is the path of this project's.
const module = "github.com/zoobreak/zoobreak"

// version says which zoobreak this is, also in a program of somebody else's that has it in it.
func version() string {
	if release.Version != "" {
		return strings.TrimSpace(release.Version + " " + release.Revision)
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	for _, m := range info.Deps {
		if m.Path == module {
			return m.Version
		}
	}
	if info.Main.Path != module { // somebody's test: such a binary lists no dependencies
		_, file, _, _ := runtime.Caller(0)
		return versionOfSource(file)
	}
	v := info.Main.Version
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			v += " " + s.Value
		}
	}
	return v
}

var cachedModule = regexp.MustCompile(regexp.QuoteMeta(module) + `@([^/]+)/`)

// versionOfSource reads the version from the path that a file has in the module cache. Elsewhere, as in a folder that replaces the module,
// it is what the go command calls that.
func versionOfSource(file string) string {
	if m := cachedModule.FindStringSubmatch(file); m != nil {
		return m[1]
	}
	return "(devel)"
}
