package points

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/delays"
)

// Scope says which code of a process is under test.
type Scope struct {
	// ByNames is engine.Rules.NarrowDelays.
	ByNames bool
	// NewPythonsUnread is the rule of that name.
	NewPythonsUnread bool
	// Directories are the real ones from which a JVM loads classes. A build keeps its own there, and those of libraries in jars.
	Directories []string
	// HasClass reports whether one of those has a class.
	HasClass func(dir, class string) bool
	// Packages are those that the test has named.
	Packages []string
}

var (
	// generated matches what a runtime has made, and initializers, during which other threads cannot use the class.
	generated = regexp.MustCompile(`\$\$Lambda|\.<clinit>$`)
	// serializers matches those of pointless that have no well-known package, also if a build has relocated them.
	serializers = regexp.MustCompile(`(fasterxml|codehaus)\.jackson\.|google\.(gson|protobuf)\.|yaml\.snakeyaml\.|codahale\.metrics\.|apache\.curator-test\.`)
)

// weigh corrects the weight that a function has by its name, and reports whether it is under test.
func (s Scope) weigh(site history.Site, isJava bool, byName delays.Weight) (_ delays.Weight, own bool) {
	isNamed := slices.ContainsFunc(s.Packages, func(name string) bool { return processes.InPackage(site, name) })
	switch {
	case s.ByNames || !isOfProgram(site) || generated.MatchString(site.Function):
		return byName, false
	case isNamed, isJava && s.hasClassOf(site), !isJava && frames.IsUsers(site):
		return delays.OfUser, true
	case !frames.IsUsers(site) || serializers.MatchString(site.Function):
		return byName, false
	case len(s.Directories) > 0: // an unknown library
		return delays.OfRecipe, false
	}
	return delays.OfUser, false // the whole program is in jars
}

func (s Scope) hasClassOf(site history.Site) bool {
	class := site.Function[:max(0, strings.LastIndexByte(site.Function, '.'))]
	return slices.ContainsFunc(s.Directories, func(dir string) bool { return s.HasClass(dir, class) })
}
