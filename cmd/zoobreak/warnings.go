package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios"
)

// warnNow prints a warning that belongs to no result, such as one about the command's inputs.
func warnNow(w io.Writer, kind history.WarningKind, format string, args ...any) {
	fmt.Fprintln(w, "zoobreak: warning:", strings.Join(regression.Warning(kind, "", format, args...).Lines(), "\n"))
}

// refuseIfStrict ends a command that has lost a mode, if one of its scenarios would fail on that warning.
func refuseIfStrict(w history.Warning, chosen []*scenarios.Scenario) error {
	accepts := func(pattern string) bool { return warnings.Accepts(pattern, w) }
	for _, s := range chosen {
		if x := settingsOf(s); x.StrictWaits && !slices.ContainsFunc(x.Accept, accepts) {
			return usage("%s: %s", s.Name, w.Kind)
		}
	}
	return nil
}
