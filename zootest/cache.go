package zootest

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest/internal/testcache"
)

// logInputs makes the workers' files and variables count for go test's cache.
func (h *goTest) logInputs(command func() *exec.Cmd) func() *exec.Cmd {
	if !testcache.Enabled() || !h.cacheable() {
		h.warnIfCached(testcache.Disable())
		return command
	}
	dir := h.t.TempDir()
	var workers atomic.Int64
	logOf := func(worker int64) string { return filepath.Join(dir, fmt.Sprint(worker)) }
	h.t.Cleanup(func() {
		var logs []string
		for n := range workers.Load() {
			logs = append(logs, logOf(n+1))
		}
		h.warnIfCached(testcache.Relay(logs, packageDir))
	})
	return func() *exec.Cmd {
		c := command()
		c.Args = slices.Insert(c.Args, 1, "-"+testcache.LogFlag+"="+logOf(workers.Add(1)))
		return c
	}
}

func (h *goTest) warnIfCached(err error) {
	if err != nil {
		h.warn(regression.Warning(warnings.MachineLimit, "cache", "cannot keep this result out of go test's cache, so pass -count=1: %v", err))
	}
}

// cacheable reports whether the logs of workers can have all inputs of the hunt. They lack those of real processes, and the
// fresh seeds of -zoobreak.for. In tier B the lock and the writes of a log would be part of the run, and change its replay.
func (h *goTest) cacheable() bool {
	return !guest.Exact && h.settings.For == 0 && len(h.scenario.Commands()) == 0
}
