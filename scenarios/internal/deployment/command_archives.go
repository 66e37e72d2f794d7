package deployment

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Archives are the class-data archives of a scenario's Java programs, by role.
type Archives struct {
	// Previous has those of the previous versions, if the plan starts on them.
	Previous *Archives

	ofHosts   map[string]*program.Archives
	ofModules map[string]*program.Archives // those that need no training run
	ofImages  map[string]*program.ImageArchive
	former    map[string]*program.Archive // in place of ofHosts, for a plan that passes the JVM's options in a variable
	// lists has, by role, the files in which its processes have listed their classes. It is nil except in the training run.
	lists map[string][]classList
}

type classList struct {
	name    string
	content []byte
}

// JavaRoles returns those of the roles whose programs can have an archive.
func JavaRoles(roles []resolved.Role, rules engine.Rules) []resolved.Role {
	return slices.DeleteFunc(roles, func(r resolved.Role) bool {
		p, err := Program(r)
		if err != nil {
			return true
		}
		if p.IsJava() || p.MayStartJava() {
			return false
		}
		return rules.JVMOptionsInEnvironment || !p.ScriptMayStartJava()
	})
}

// ArchiveMaker does the work for archives that are missing.
type ArchiveMaker struct {
	// Train runs a plan with the archives that it gets, which shows the classes that belong in them. Training identifies that run.
	Train    func(Archives)
	Training string
	// DumpModule makes the archive of a module's tests.
	DumpModule func(*program.Archives)
}

// PrepareArchives makes the archives of these Java roles that are missing. The rules are those of the plan that will use them.
func PrepareArchives(roles []resolved.Role, v *view.View, rules engine.Rules, maker ArchiveMaker) Archives {
	a := Archives{ofHosts: map[string]*program.Archives{}, ofImages: map[string]*program.ImageArchive{}, former: map[string]*program.Archive{}}
	a.ofModules = map[string]*program.Archives{}
	moduleRules := program.ModuleRules{OnlySmall: rules.SmallModuleArchives, WholeSpring: rules.WholeSpringArchives}
	complete := true
	for _, r := range roles {
		p, _ := programOf(r, place{instance: 1}, "", v) // JavaRoles has checked it
		if rules.ArchivePerTest || !a.addModule(r.Name, program.ModuleArchives(p, moduleRules), maker) {
			complete = a.add(r.Name, p, maker.Training, rules) && complete
		}
		if archives := cmp.Or(a.ofModules[r.Name], a.ofHosts[r.Name]); archives != nil {
			archives.NeverRelocated = rules.UnrelocatedArchives
		}
	}
	if complete {
		return a
	}
	for _, r := range roles { // all list their classes, so that the training run is the same whichever archive is missing
		if archives := a.ofHosts[r.Name]; archives != nil {
			archives.Train()
		}
	}
	listing := a
	listing.lists = map[string][]classList{}
	maker.Train(listing)
	for _, r := range roles {
		if archives := a.ofHosts[r.Name]; archives != nil && !archives.Exist() {
			delete(a.ofHosts, r.Name)
		}
		archive := a.former[r.Name]
		if archive != nil && !archive.Exists() && (archive.IsSimulated() || archive.Make(listing.contents(r.Name)) != nil) {
			delete(a.former, r.Name)
		}
	}
	return a
}

// addModule reports whether a role shares the archive of its module, and makes that if it is missing.
func (a Archives) addModule(role string, shared *program.Archives, maker ArchiveMaker) bool {
	if shared == nil {
		return false
	}
	a.ofModules[role] = shared
	if shared.LacksModule() {
		maker.DumpModule(shared)
	}
	return true
}

// add finds the archives of a role, and reports whether none is still to be made.
func (a Archives) add(role string, p *program.Program, training string, rules engine.Rules) bool {
	if p.Container != nil {
		a.ofImages[role] = program.ImageArchiveFor(p, training)
		return a.ofImages[role].Exists()
	}
	if !rules.JVMOptionsInEnvironment {
		archives := program.ArchivesFor(p, training)
		if archives != nil {
			a.ofHosts[role] = archives
		}
		return archives == nil || archives.Exist()
	}
	if rules.LeanJVM {
		p.NameManifestJars()
	}
	archive := program.ArchiveFor(p, training)
	if archive != nil {
		a.former[role] = archive
	}
	return archive == nil || archive.Exists()
}

func (a Archives) of(role string) *program.Archives {
	return cmp.Or(a.ofModules[role], a.ofHosts[role])
}

func (a Archives) contents(role string) (all [][]byte) {
	for _, list := range a.lists[role] {
		all = append(all, list.content)
	}
	return all
}

// apply prepares a role's program for the JVMs that it starts: they use their archives, or list their classes.
func (a Archives) apply(role string, p *program.Program, rules *engine.Rules, isClient bool) {
	p.Archives, p.IsClient = a.of(role), isClient
	switch archive := a.former[role]; {
	case a.ofImages[role] != nil && a.lists != nil:
		a.ofImages[role].Train(p)
	case a.ofImages[role] != nil:
		a.ofImages[role].Apply(p, rules.JVMOptionsInEnvironment)
	case archive == nil:
	case a.lists != nil:
		p.ListClasses()
	default:
		p.Use(archive)
		if !rules.RelocatedArchives {
			p.MapArchivesInPlace()
		}
	}
	if rules.JVMOptionsInEnvironment && rules.LeanJVM && p.IsJava() {
		p.MakeJVMLean()
		if isClient {
			p.CompileLater()
		}
	}
}

// collect takes the class lists of a process of a role, in the training run. Read returns a temporary file of its host.
func (a Archives) collect(role string, read func(name string) []byte) {
	if a.lists == nil {
		return
	}
	names := []string{program.ClassList}
	if archives := a.ofHosts[role]; archives != nil {
		names = archives.ListNames()
	}
	for _, name := range names {
		if content := read(name); len(content) > 0 {
			a.lists[role] = append(a.lists[role], classList{name, content})
		}
	}
}

// warnings names the roles whose archives the JVM has refused to make.
func (a Archives) warnings() (all []history.Warning) {
	for _, role := range slices.Concat(sorting.Keys(a.ofHosts), sorting.Keys(a.ofModules)) {
		for _, reason := range a.of(role).Failures() {
			all = append(all, history.Warning{
				Kind: warnings.MachineLimit, Verbose: true, Subject: role,
				Message: "a JVM of the role " + role + " has no class-data archive, so each start costs about twice as much: " + reason,
				Remedy:  "check the jars of its class path, or pass -Xshare:auto to do without an archive",
			})
		}
	}
	return all
}
