package deployment

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/internal/host/view"
	"github.com/zoobreak/zoobreak/scenarios/internal/resolved"
)

// Archives are the class-data archives of a scenario's Java programs, by role.
type Archives struct {
	byRole   map[string]*program.Archive
	ofImages map[string]*program.ImageArchive
	lists    map[string][][]byte // of the classes that each role's processes loaded; nil except in the training run
}

// JavaRoles returns those of the roles whose programs can have an archive.
func JavaRoles(roles []resolved.Role) []resolved.Role {
	return slices.DeleteFunc(roles, func(r resolved.Role) bool {
		p, err := Program(r)
		return err != nil || !p.IsJava() && !p.MayStartJava()
	})
}

// PrepareArchives makes the archives of these Java roles that are missing. Train must run a plan with the archives that it gets,
// which shows the classes that belong in them. Training identifies that run. Lean is LeanJVM of the plan that will use them.
func PrepareArchives(roles []resolved.Role, v *view.View, training string, lean bool, train func(Archives)) (a Archives) {
	a.byRole, a.ofImages = map[string]*program.Archive{}, map[string]*program.ImageArchive{}
	complete := true
	for _, r := range roles {
		p, _ := programOf(r, place{instance: 1}, "", v) // JavaRoles has checked it
		if p.Container != nil {
			archive := program.ImageArchiveFor(p, training)
			a.ofImages[r.Name], complete = archive, archive.Exists() && complete
			continue
		}
		if lean {
			p.NameManifestJars()
		}
		if archive := program.ArchiveFor(p, training); archive != nil {
			a.byRole[r.Name], complete = archive, archive.Exists() && complete
		}
	}
	if complete {
		return a
	}
	lists := map[string][][]byte{}
	train(Archives{a.byRole, a.ofImages, lists})
	for _, r := range roles {
		archive := a.byRole[r.Name]
		if archive != nil && !archive.Exists() && (archive.IsSimulated() || archive.Make(lists[r.Name]) != nil) {
			delete(a.byRole, r.Name)
		}
	}
	return a
}

// apply adds to a role's program what makes it use its archive, or list its classes.
func (a Archives) apply(role string, p *program.Program, relocated bool) {
	switch archive := a.byRole[role]; {
	case a.ofImages[role] != nil && a.lists != nil:
		a.ofImages[role].Train(p)
	case a.ofImages[role] != nil:
		a.ofImages[role].Apply(p)
	case archive == nil:
	case a.lists != nil:
		p.ListClasses()
	default:
		if p.Use(archive); !relocated {
			p.MapArchivesInPlace()
		}
	}
}
