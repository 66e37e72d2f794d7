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
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// warnNow prints a warning that belongs to no result, such as one about the command's inputs.
func warnNow(w io.Writer, kind history.WarningKind, format string, args ...any) {
	fmt.Fprintln(w, "zoobreak: warning:", strings.Join(regression.Warning(kind, "", format, args...).Lines(), "\n"))
}

// withoutMode ends a command that has lost a mode with no verdict, unless each scenario that needs the mode accepts that.
func withoutMode(w history.Warning, chosen []*scenarios.Scenario, needs func(settings.Settings) bool) error {
	accepts := func(pattern string) bool { return warnings.Accepts(pattern, w) }
	for _, s := range chosen {
		if x := settingsOf(s); needs(x.Settings) && !slices.ContainsFunc(x.Accept, accepts) {
			return exit{exitUnknown, fmt.Sprintf("no verdict: %s cannot work here.\nTo hunt %s without it, accept %q.", w.Subject, s.Name, w.Kind)}
		}
	}
	return nil
}
