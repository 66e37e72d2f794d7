package spec

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// idleFaults finds what a file says about faults that injects none. Released files may say so, and must keep working.
func (f *File) idleFaults(s *scenarios.Scenario) (all []warning) {
	for i, name := range f.With {
		if why := f.whyIdle(settings.ModeOf(name), s); why != "" {
			all = append(all, warning{fmt.Sprintf("with[%d]", i), fmt.Errorf("%s has no effect: %s", name, why)})
		}
	}
	if len(f.Faults.Kinds) == 0 && f.Faults.Max > 0 && !drawsFaults(s) {
		all = append(all, warning{"faults.kinds", errors.New("it is empty, so no fault is injected; leave it out for the default faults, or write max: 0 for none")})
	}
	return all
}

// whyIdle says why an entry of with adds no fault to the scenario, or returns "".
func (f *File) whyIdle(x settings.Mode, s *scenarios.Scenario) string {
	exposes := func(servers bool) bool {
		return slices.ContainsFunc(s.System.Roles, func(r deploy.Role) bool { return r.Server == servers && !r.Spared })
	}
	ofServers := x.Needs&(settings.OwnServers|settings.OnlyZooKeeper) != 0
	switch {
	case x.Name == settings.Thorough && !s.Production:
		return "its patterns need the default kinds of faults"
	case x.Name == settings.Thorough, x.Name == settings.Threads:
	case !ofServers && s.Clients == 0:
		return "it hits only clients, and the file has none; servers are killed and paused by default, and have server-clocks"
	case !ofServers && !exposes(false):
		return "it hits only clients, and they are all spared"
	case ofServers && !exposes(true):
		return "it hits only servers, and they are all spared"
	case x.Needs&settings.OwnServers != 0 && f.Faults.Max == 0:
		return "faults.max is 0"
	case x.Kinds != nil && !slices.ContainsFunc(x.Kinds, func(k fault.Kind) bool { return slices.Contains(f.Faults.Kinds, k) }):
		return fmt.Sprintf("faults.kinds lists none of %v", slices.Compact(slices.Clone(x.Kinds)))
	}
	return ""
}

// drawsFaults reports whether one of the scenario's first plans has a fault.
func drawsFaults(s *scenarios.Scenario) bool {
	for seed := range uint64(tries) {
		if len(s.Draw(seed+1).Faults) > 0 {
			return true
		}
	}
	return false
}

// unknownRules finds the names in expects that no rule has.
func (f *File) unknownRules() (all []warning) {
	for _, name := range strings.Fields(strings.ReplaceAll(f.Expects, ",", " ")) {
		if correct.Title(name) != "" {
			continue
		}
		advice := `write the id that a finding has after "rule", such as ME-belief`
		for _, rule := range sorting.Keys(correct.Answers()) {
			if strings.EqualFold(rule, name) {
				advice = "write " + rule
			}
		}
		all = append(all, warning{"expects", fmt.Errorf("no rule is called %q; %s", name, advice)})
	}
	return all
}

var changesDirectory = regexp.MustCompile(`\bcd\s`)

// misplacedFiles finds the relative entries of files that a command names as they are, although it starts in another directory.
func (f *File) misplacedFiles(dir string) (all []warning) {
	for i, r := range f.Roles {
		start, line := r.convert(dir).Command.Dir, strings.Join(r.Command, " ")
		if filepath.IsAbs(r.Dir) && program.OnDisk(r.Dir) || changesDirectory.MatchString(line) {
			continue
		}
		for _, name := range sorting.Keys(r.Files) {
			named := regexp.MustCompile(`(^|[\s='"<])(\./)?` + regexp.QuoteMeta(path.Clean(name)) + `($|[\s'";)])`)
			if _, err := os.Stat(filepath.Join(start, name)); err == nil || path.IsAbs(name) || !named.MatchString(line) {
				continue
			}
			err := fmt.Errorf("%s is created as %s, but the command starts in %s; write that path in the command, or dir: %s",
				name, path.Join(program.DiskDir, name), start, program.DiskDir)
			all = append(all, warning{fmt.Sprintf("roles[%d].files", i), err})
		}
	}
	return all
}
