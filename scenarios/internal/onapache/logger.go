package onapache

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/warnings"
	"github.com/zoobreak/zoobreak/internal/zookeeper/apache"
)

// warnOfLogger warns of servers that log nothing. ZooKeeper's artifacts for Maven bring no logger.
func (r *Run) warnOfLogger() {
	if !r.LacksLogger() {
		return
	}
	runtime := strings.TrimSpace("Apache ZooKeeper "+r.settings.Release) + " without a logger"
	const lost = "exceptions and the causes of exits are not seen, known bugs are not recognized, and faults that wait for an election or a synchronization do not begin"
	r.w.Warn(warnings.ModeLost(apache.LogChecker, runtime, lost, "add the jars of logback-classic and logback-core, or that of slf4j-simple, to the release's lib"))
}

// SetAsideEmptyLogs lists the checker of the servers' logs as not checked if there was no log to read. It stays a check
// only if it has found something elsewhere, such as an exit. A vacuous check would change the verdict of the run.
func SetAsideEmptyLogs(out *outcome.Outcome) {
	isLogCheck := func(c outcome.Check) bool { return c.Name == apache.LogChecker }
	if i := slices.IndexFunc(out.Checks, isLogCheck); i >= 0 {
		if out.Checks[i].Examined > 0 {
			return
		}
		if len(out.Checks[i].Findings) == 0 {
			out.Checks = slices.Delete(out.Checks, i, i+1)
		}
	}
	out.Unchecked = append(out.Unchecked, outcome.Unchecked{Name: apache.LogChecker, Reason: "the servers have logged nothing, so only their exits and acknowledgements were checked"})
}
