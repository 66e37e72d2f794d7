package usertest

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

var plan = &hunt.Repro{Version: hunt.ReproVersion, Plan: &scenarios.Plan{Scenario: "TestShop"}}

// checkout makes a module with a test, and beside it one that it takes from there. Changed files take the place of the usual ones.
func checkout(t *testing.T, changed map[string]string) (dir string, test *Test) {
	t.Helper()
	slowtest.Mark(t)
	t.Setenv("GOWORK", "off")
	dir = t.TempDir()
	require.NoError(t, writeAll(dir, map[string]string{
		"mine/go.mod":                               "module example.org/mine\n\ngo 1.25.0\n\nrequire example.org/shop v1.1.0\n\nreplace example.org/shop => ../shop\n",
		"mine/a/a_test.go":                          "package a\n\nimport _ \"example.org/shop\"\n",
		"mine/a/testdata/deep/conf.txt":             "x",
		"mine/a/testdata/zoobreak/accepted.json":    "[]",
		"mine/a/testdata/zoobreak/TestShop-01.json": "{}",
		"shop/go.mod":                               "module example.org/shop\n",
		"shop/LICENSE":                              "free",
		"shop/shop.go":                              "package shop\n",
		"shop/other/other.go":                       "package other\n",
	}))
	require.NoError(t, writeAll(dir, changed))
	return dir, &Test{Name: "TestShop", Dir: filepath.Join(dir, "mine", "a"), Path: "example.org/mine/a"}
}

// An export has what the test reads and what it is built of, and needs nothing of the machine that it comes from.
func TestAnExportStandsAlone(t *testing.T) {
	dir, test := checkout(t, nil)
	to := filepath.Join(t.TempDir(), "handed on")
	require.NoError(t, test.Export(plan, to))
	require.NoError(t, os.RemoveAll(dir))
	files, err := filesBelow(to, ".")
	require.NoError(t, err)
	require.Equal(t, []string{
		"README.md", "a/a_test.go", "a/testdata/deep/conf.txt", "a/testdata/zoobreak/TestShop-exported.json", "a/testdata/zoobreak/accepted.json", "go.mod",
		"third_party/example.org/shop/LICENSE", "third_party/example.org/shop/go.mod", "third_party/example.org/shop/shop.go",
	}, files)
	_, err = packagesOf(to, "-test", "./...")
	require.NoError(t, err)
}

func TestAnExportOfLinksAndScripts(t *testing.T) {
	dir, test := checkout(t, nil)
	data, to := filepath.Join(test.Dir, "testdata"), filepath.Join(t.TempDir(), "handed on")
	require.NoError(t, os.WriteFile(filepath.Join(data, "run.sh"), nil, 0o755))
	require.NoError(t, os.Symlink("nowhere", filepath.Join(data, "dangling")))
	require.NoError(t, os.Symlink("deep", filepath.Join(data, "inside")))
	require.NoError(t, os.Symlink(filepath.Join(dir, "shop"), filepath.Join(data, "outside")))
	_, err := test.Source()
	require.NoError(t, err)
	require.ErrorContains(t, test.Export(plan, to), "outside/LICENSE links outside the module")

	require.NoError(t, os.Remove(filepath.Join(data, "outside")))
	require.NoError(t, test.Export(plan, to))
	require.FileExists(t, filepath.Join(to, "a/testdata/inside/conf.txt"))
	info, err := os.Stat(filepath.Join(to, "a/testdata/run.sh"))
	require.NoError(t, err)
	require.NotZero(t, info.Mode()&0o100)

	require.ErrorContains(t, test.Export(plan, to), "already exists")
	require.DirExists(t, to)
}

func TestAnExportThatFailsLeavesNothing(t *testing.T) {
	dir, test := checkout(t, nil)
	require.NoError(t, os.Symlink("nowhere", filepath.Join(dir, "shop", "NOTICE")))
	to := filepath.Join(t.TempDir(), "handed on")
	require.ErrorContains(t, test.Export(plan, to), "NOTICE")
	require.NoDirExists(t, to)
}

func TestTheExportedPlanOfAnySubtestHasASafeName(t *testing.T) {
	require.Equal(t, "TestShop-a_b_-exported.json", filepath.Base((&Test{Name: "TestShop/a:b?"}).exported()))
}

// publish makes a proxy that has some versions of the shop.
func publish(t *testing.T, versions ...string) {
	t.Helper()
	proxy := t.TempDir()
	for _, v := range versions {
		var packed bytes.Buffer
		z := zip.NewWriter(&packed)
		w, err := z.Create("example.org/shop@" + v + "/shop.go")
		require.NoError(t, err)
		w.Write([]byte("package shop\n"))
		require.NoError(t, z.Close())
		require.NoError(t, writeAll(filepath.Join(proxy, "example.org/shop/@v"), map[string]string{
			v + ".info": `{"Version": "` + v + `"}`, v + ".mod": "module example.org/shop\n", v + ".zip": packed.String(),
		}))
	}
	t.Setenv("GOPROXY", "file://"+proxy)
	t.Setenv("GOMODCACHE", t.TempDir())
	t.Setenv("GOFLAGS", "-modcacherw")
	t.Setenv("GONOSUMDB", "*")
}

// A copy is built of the version that is asked for, though the module is replaced, and another one requires a newer version.
func TestACopyHasTheVersionThatIsAskedFor(t *testing.T) {
	_, test := checkout(t, map[string]string{
		"mine/go.mod": "module example.org/mine\n\ngo 1.25.0\n\nrequire (\n\texample.org/sim v0.0.0\n\texample.org/shop v1.1.0\n)\n\n" +
			"replace example.org/shop v1.1.0 => ../shop\n\nreplace example.org/sim => ../sim\n",
		"sim/go.mod": "module example.org/sim\n\nrequire example.org/shop v1.1.0\n",
	})
	publish(t, "v1.0.0")
	c, err := test.CopyWith(plan, filepath.Join(t.TempDir(), "old"), "example.org/shop", "v1.0.0")
	require.NoError(t, err)
	dir, err := list(c.Dir, "-f", "{{.Dir}}", "example.org/shop")
	require.NoError(t, err)
	require.Contains(t, string(dir), "shop@v1.0.0")

	_, err = test.CopyWith(plan, filepath.Join(t.TempDir(), "none"), "example.org/shop", "v1.9.0")
	require.ErrorContains(t, err, "v1.9.0")

	require.NoError(t, test.Uses("example.org/shop"))
	for _, module := range []string{"example.org/sim", "example.org/mine", "example.org/shpo"} {
		require.ErrorContains(t, test.Uses(module), module+" is not a dependency")
	}
}

// The digest of a test changes with what it is built of or reads, and not with where that lies or with the plans that it saves.
func TestTheSourceOfATest(t *testing.T) {
	source := func(changed map[string]string) string {
		_, test := checkout(t, changed)
		sum, err := test.Source()
		require.NoError(t, err)
		return sum
	}
	usual := source(nil)
	require.Equal(t, usual, source(map[string]string{"mine/a/testdata/zoobreak/TestShop-02.json": "{}"}))
	for file, text := range map[string]string{"mine/a/b_test.go": "package a\n", "shop/shop.go": "package shop // mended\n", "mine/a/testdata/deep/conf.txt": "y"} {
		require.NotEqual(t, usual, source(map[string]string{file: text}), file)
	}
}
