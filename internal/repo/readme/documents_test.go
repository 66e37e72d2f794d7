package readme

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// root is the repository, as seen from this package.
const root = "../../.."

func document(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(root, name))
	require.NoError(t, err)
	return string(b)
}

var link = regexp.MustCompile(`\]\(([^)#:]*)(?:#([^)]*))?\)`)

// code is what a page shows as code, in which a call of what an index yields looks like a link.
var code = regexp.MustCompile("(?s)```.*?```|`[^`]*`")

var (
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)
)

// anchors returns the fragments that GitHub gives to the headings of a page.
func anchors(page string) (all []string) {
	for _, m := range heading.FindAllStringSubmatch(page, -1) {
		all = append(all, strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return all
}

func pages(t *testing.T) (all []string) {
	for _, pattern := range []string{"*.md", "docs/*.md", "docs/*/*.md", "examples/*.md", "examples/*/*.md", "examples/*/*/*.md"} {
		found, err := fs.Glob(os.DirFS(root), pattern)
		require.NoError(t, err)
		require.NotEmpty(t, found)
		all = append(all, found...)
	}
	return all
}

func TestLinksLeadSomewhere(t *testing.T) {
	t.Parallel()
	headings := map[string][]string{}
	for _, page := range pages(t) {
		for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(document(t, page), ""), -1) {
			target, anchor := page, m[2]
			if m[1] != "" {
				target = path.Join(path.Dir(page), m[1])
			}
			_, err := os.Stat(filepath.Join(root, target))
			if !assert.NoError(t, err, "linked from %s", page) || anchor == "" || path.Ext(target) != ".md" {
				continue
			}
			if headings[target] == nil {
				headings[target] = anchors(document(t, target))
			}
			assert.True(t, slices.Contains(headings[target], anchor), "%s links to %s#%s, which is no heading", page, target, anchor)
		}
	}
	require.Equal(t, []string{"](b.md#c)", "b.md", "c"}, link.FindStringSubmatch("[a](b.md#c)"))
	require.Equal(t, []string{"etcds-bugs-in-v37"}, anchors("text\n## etcd's `Bugs` in v3.7\n"))
}

// Released binaries print the names of these pages.
func TestPrintedPagesStay(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"faults", "go-determinism", "programs", "reference/simulated-linux", "systems"} {
		require.FileExists(t, filepath.Join(root, "docs", name+".md"))
	}
}
