package compat

import (
	"go/types"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

func TestAPIOfTheReleaseIsKept(t *testing.T) {
	t.Parallel()
	now := loadAPI(t, currentTree)
	for _, r := range releases {
		for _, change := range breakingChanges(loadAPI(t, r.tree), now) {
			if !harmless(change) {
				t.Errorf("since %s: %s", r.commit, change)
			}
		}
	}
}

// movedInternals maps the released names of internal types to today's. A program can pass their values on, as from
// World.AddGuestDisk to Spec.Disk, but cannot name them.
var movedInternals = strings.NewReplacer(
	"internal/guestfs.Disk", "internal/host/machine/fs.Disk",
	"internal/machine/", "internal/host/machine/",
	"internal/rng.", "internal/lib/rng.",
	"internal/inbox.", "internal/lib/inbox.",
	"internal/invariant.", "internal/lib/invariant.",
	"internal/codecov.", "internal/cli/codecov.",
	"internal/runner.Root", "internal/resolved.Root",
)

// namedMap is a map that has got a name. Its elements are unexported, so no program can spell the type, and all that one can
// do with the field still compiles.
const namedMap = "./scenarios/spec.role.Env: changed from map[string]*literal to environment"

// harmless reports the changes that break no program: that one; Engine, which is a version and is documented to grow; and
// the move of an internal type.
func harmless(change string) bool {
	if change == namedMap {
		return true
	}
	_, both, _ := strings.Cut(change, ": changed from ")
	from, to, _ := strings.Cut(both, " to ")
	return strings.HasPrefix(change, "./scenarios.Engine: value changed") || from != to && movedInternals.Replace(from) == to
}

func TestBreakingChangesAreReported(t *testing.T) {
	t.Parallel()
	load := func(source string) *apidiff.Module { return loadAPI(t, moduleWith(t, source)) }
	before := load("func Hunt() {}\ntype Plan struct{ Seed int `json:\"seed\"` }")
	grown := load("func Hunt() {}\nfunc More() {}\ntype Plan struct{ Seed int `json:\"seed,omitempty\"`; Settle int }")
	broken := load("type Plan struct{ Seed int `json:\"number\"` }")

	require.Empty(t, breakingChanges(before, grown))
	changes := breakingChanges(before, broken)
	require.Len(t, changes, 2)
	require.Contains(t, changes[0], "Hunt: removed")
	require.Contains(t, changes[1], `Plan.Seed: JSON name "seed"`)
}

func TestMovedTypeBreaksNothingUnlessItChanges(t *testing.T) {
	t.Parallel()
	load := func(root, moved string) *apidiff.Module {
		dir := moduleWith(t, root)
		addPackage(t, dir, "moved", moved)
		addPackage(t, dir, "user", `import "`+modulePath+`"`+"\nfunc Run(p.Plan) {}")
		return loadAPI(t, dir)
	}
	const alias = `import "` + modulePath + `/moved"` + "\ntype Plan = moved.Plan"
	before := load("type Plan struct{ Seed int }", "")

	require.Empty(t, breakingChanges(before, load(alias, "type Plan struct{ Seed int }")))
	require.Contains(t, breakingChanges(before, load(alias, "type Plan struct{ Number int }")), modulePath+".Plan.Seed: removed")
}

// breakingChanges adds renamed JSON fields to what apidiff reports, which ignores struct tags.
func breakingChanges(before, after *apidiff.Module) (all []string) {
	changes, moves := apidiff.ModuleChanges(before, after).Changes, movesBetween(before, after)
	for _, m := range moves {
		changes = append(changes, m.memberChanges()...)
	}
	for _, c := range changes {
		if !c.Compatible && !explainedBy(moves, c) {
			all = append(all, c.Message)
		}
	}
	slices.Sort(all)
	now := jsonNames(after)
	for _, name := range jsonNames(before) {
		if !slices.Contains(now, name) {
			all = append(all, name+" is gone")
		}
	}
	return all
}

func jsonNames(m *apidiff.Module) (all []string) {
	for _, p := range m.Packages {
		for _, name := range p.Scope().Names() {
			object, isType := p.Scope().Lookup(name).(*types.TypeName)
			if !isType || !object.Exported() {
				continue
			}
			s, isStruct := object.Type().Underlying().(*types.Struct)
			for i := 0; isStruct && i < s.NumFields(); i++ {
				if key, _, _ := strings.Cut(reflect.StructTag(s.Tag(i)).Get("json"), ","); key != "" && key != "-" {
					all = append(all, p.Path()+"."+name+"."+s.Field(i).Name()+`: JSON name "`+key+`"`)
				}
			}
		}
	}
	return all
}

// loadAPI type-checks the packages that users can import. It compiles nothing.
func loadAPI(t *testing.T, tree string) *apidiff.Module {
	t.Helper()
	loaded, err := packages.Load(&packages.Config{
		Dir: tree, Mode: fromSource, ParseFile: parseDeclarations, Env: append(os.Environ(), "CGO_ENABLED=0"),
	}, "./...")
	require.NoError(t, err)
	m := &apidiff.Module{Path: modulePath}
	for _, p := range loaded {
		for _, e := range p.TypeErrors {
			require.True(t, e.Soft, "%v", e) // without bodies, imports are unused
		}
		if p.Name != "main" && !slices.Contains(strings.Split(p.PkgPath, "/"), "internal") {
			m.Packages = append(m.Packages, p.Types)
		}
	}
	require.NotEmpty(t, m.Packages)
	return m
}
