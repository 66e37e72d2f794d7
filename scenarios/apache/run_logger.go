package apache

import (
	"strings"

	"github.com/zoobreak/zoobreak/history/warnings"
)

// warnOfLogger warns of servers that log nothing. ZooKeeper's artifacts for Maven bring no logger.
func (r *Run) warnOfLogger() {
	if !r.LacksLogger() {
		return
	}
	runtime := strings.TrimSpace("Apache ZooKeeper "+r.settings.Release) + " without a logger"
	const lost = "exceptions and the causes of exits are not seen, known bugs are not recognized, and faults that wait for an election or a synchronization do not begin"
	r.w.Warn(warnings.ModeLost(LogChecker, runtime, lost, "add the jars of logback-classic and logback-core, or that of slf4j-simple, to the release's lib"))
}
