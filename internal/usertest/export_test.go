package usertest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

var plan = &campaign.Repro{Version: campaign.ReproVersion, Plan: &scenarios.Plan{Scenario: "TestShop"}}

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
