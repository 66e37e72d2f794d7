package zootest

import (
	"fmt"
	"path/filepath"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/zootest/internal/testcache"
)

// inputLogs are the files in which workers list what their runs have read.
type inputLogs struct {
	dir   string // empty if the result is not cached
	count atomic.Int64
}

func (l *inputLogs) file(worker int64) string { return filepath.Join(l.dir, fmt.Sprint(worker)) }

// logInputs makes the workers' files and variables count for go test's cache.
func (h *goTest) logInputs() {
	if !testcache.Enabled() || !h.cacheable() {
		h.warnIfCached(testcache.Disable())
		return
	}
	h.inputLogs.dir = h.t.TempDir()
	h.t.Cleanup(func() {
		var logs []string
		for n := range h.inputLogs.count.Load() {
			logs = append(logs, h.inputLogs.file(n+1))
		}
		h.warnIfCached(testcache.Relay(logs, packageDir))
	})
}

func (h *goTest) nextInputLog() string {
	if h.inputLogs.dir == "" {
		return ""
	}
	return h.inputLogs.file(h.inputLogs.count.Add(1))
}

// recordInputs is for a worker. The function that it returns writes the log; without one the result is not cached.
func recordInputs() (write func()) {
	if assigned.InputLog == "" {
		return func() {}
	}
	r := new(testcache.Recorder)
	hookInputs(r.Record)
	return func() { _ = r.WriteLog(assigned.InputLog, packageDir) }
}

func (h *goTest) warnIfCached(err error) {
	if err != nil {
		h.warn(regression.Warning(warnings.MachineLimit, "cache", "cannot keep this result out of go test's cache, so pass -count=1: %v", err))
	}
}

// cacheable reports whether the logs of workers can have all inputs of the hunt. They lack those of real processes, and the
// fresh seeds of -zoobreak.for. A worker on the stock runtime has no log.
func (h *goTest) cacheable() bool {
	return h.noCopy == nil && h.settings.For == 0 && len(h.scenario.Commands()) == 0
}
