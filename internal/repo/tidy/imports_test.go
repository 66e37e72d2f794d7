package tidy

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// importing makes a package that imports the paths, own ones relative.
func importing(path string, imports ...string) *Package {
	p := &Package{Path: path}
	for _, i := range imports {
		p.Imports = append(p.Imports, full(i))
	}
	p.Deps = p.Imports
	return p
}

// full undoes relative for the packages of the fixtures, which all start with "own".
func full(path string) string {
	if strings.HasPrefix(path, "own/") {
		return modulePrefix + path
	}
	return path
}

func sentences(all []Complaint) (s []string) {
	for _, c := range all {
		s = append(s, c.String())
	}
	return s
}

func TestAnImportThatPointsUpIsReported(t *testing.T) {
	complaints := func(from, to string) []string {
		return sentences(checkFolders([]*Package{{Path: from, Imports: []string{"fmt", modulePrefix + to}}}))
	}
	require.Empty(t, complaints("hunt/worker", "scenarios"))
	require.Empty(t, complaints("recipes", "client/dial"))
	require.Equal(t, []string{"sim/guest: the import of workloads points up (folders)"}, complaints("sim/guest", "workloads"))
	require.Len(t, complaints("zootest", "examples/webapp"), 1)
	require.Len(t, complaints("internal/lib/rng", "clock"), 1)
	require.Len(t, complaints("internal/host", "clock"), 1)
}

func TestNeversFire(t *testing.T) {
	nevers := []Never{{From: "own/node/...", To: "own/sim/...", Except: []string{"own/sim/values"}, Reason: "no server knows its world"}}
	cases := []struct {
		name string
		p    *Package
		want int
	}{
		{"the package itself, below the other", importing("own/node", "own/sim/kernel"), 1},
		{"a package below", importing("own/node/tree", "own/sim"), 1},
		{"an exception", importing("own/node", "own/sim/values"), 0},
		{"a name that only begins alike", importing("own/node", "own/simple"), 0},
		{"another package", importing("own/nodes", "own/sim"), 0},
		{"the other direction", importing("own/sim", "own/node"), 0},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			require.Len(t, checkNevers([]*Package{c.p}, nevers), c.want)
		})
	}
}

func TestNeversSeeThroughOthers(t *testing.T) {
	p := importing("own/node", "own/leaf")
	p.Deps = append(p.Deps, full("own/sim"))
	all := checkNevers([]*Package{p}, []Never{{From: "own/node", To: "own/sim", Reason: "no server knows its world"}})
	require.Equal(t, []string{"own/node: package own/node reaches own/sim, directly or through others, and never may: no server knows its world (never)"}, sentences(all))
}

func TestModulesFire(t *testing.T) {
	lights := []Light{
		{"own/judge", []string{"example.org/checker"}, "a checker"},
		{"own/client/...", nil, "production code"},
	}
	pulling := func(path string, modules ...string) *Package { return &Package{Path: path, Modules: modules} }
	cases := []struct {
		name string
		p    *Package
		want []string
	}{
		{"a module in the row", pulling("own/judge", "example.org/checker"), nil},
		{"a module outside of it", pulling("own/judge", "example.org/checker", "example.org/plot"),
			[]string{"own/judge: package own/judge pulls in the module example.org/plot, which is not in its row of Lights (modules)"}},
		{"below a pattern", pulling("own/client/native", "example.org/log"),
			[]string{"own/client/native: package own/client/native pulls in the module example.org/log, which is not in its row of Lights (modules)"}},
		{"a package that need not be light", pulling("own/cmd", "example.org/plot"), nil},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.want, sentences(checkModules([]*Package{c.p}, lights)))
		})
	}
}

// The modules of a package are seen through everything that it imports.
func TestModulesOfARealPackage(t *testing.T) {
	slowtest.Mark(t)
	for _, p := range loaded(t).Packages {
		if p.Path == "checkers" {
			require.Contains(t, p.Modules, porcupine)
			require.NotContains(t, p.Modules, "pgregory.net/rapid", "what only tests import does not count")
			return
		}
	}
	t.Fatal("package checkers was not listed")
}
