package tidy

import (
	"go/token"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTestsAddNoLargeDownload(t *testing.T) {
	report(t, checkDownloads(loaded(t).Packages, "zootest", testModules))
}

func TestDownloadsFire(t *testing.T) {
	for _, c := range []struct{ name, tested, imported, want string }{
		{"the standard library", "own/lib", "os", ""},
		{"a package of an allowed module", "own/lib", "example.org/assert/require", ""},
		{"a module that the root needs itself", "own/lib", "example.org/plot", ""},
		{"a test that users do not depend on", "own/files", "example.org/images", ""},
		{"a module with a similar name", "own/lib", "example.org/assertions", "downloads example.org/assertions;"},
		{"a test of the root", "own/api", "own/files", "own/api/a_test.go: the test imports own/files, so each user of own/api downloads example.org/images;"},
		{"a test of a dependency", "own/lib", "own/files", "own/lib/a_test.go: the test imports own/files"},
	} {
		t.Run(c.name, func(t *testing.T) {
			api, files := importing("own/api", "own/lib"), importing("own/files")
			api.Modules, files.Modules = []string{"example.org/plot"}, []string{"example.org/images"}
			packages := map[string]*Package{"own/api": api, "own/lib": importing("own/lib"), "own/files": files}
			test, err := parse(token.NewFileSet(), c.tested+"/a_test.go", []byte("package p\nimport `"+full(c.imported)+"`"))
			require.NoError(t, err)
			packages[c.tested].Files = []File{test}

			got := sentences(checkDownloads([]*Package{api, packages["own/lib"], files}, "own/api", []string{"example.org/assert"}))
			if c.want == "" {
				require.Empty(t, got)
				return
			}
			require.Len(t, got, 1)
			require.Contains(t, got[0], c.want)
		})
	}
}
