package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheRecipesPageShowsTheCodeOfTheBenchmark(t *testing.T) {
	t.Parallel()
	source := sources(t, "bench/recipes/coord/*.go")
	blocks := regexp.MustCompile("(?s)```(?:go|diff)\n(.*?)```").FindAllStringSubmatch(document(t, "docs/go-recipes.md"), -1)
	require.NotEmpty(t, blocks)
	for _, block := range blocks {
		for line := range strings.Lines(block[1]) {
			line = strings.TrimSpace(strings.TrimLeft(line, "+-"))
			assert.True(t, strings.Contains(source, line), "bench/recipes has no line %q", line)
		}
	}
}

// The tests of the module bench run the correct forms.
func TestTheMistakesOfTheRecipesPage(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it hunts each mistake")
	binary := filepath.Join(t.TempDir(), "coord.test")
	out, err := exec.Command("go", "test", "-C", filepath.Join(root, "bench"), "-c", "-o", binary, "./recipes/coord").CombinedOutput()
	require.NoError(t, err, "%s", out)

	section := regexp.MustCompile("(?s)## An? (\\w+)\n.*?The naive \\w+, `(.*?)`.*?```text\n(.*?):")
	sections := section.FindAllStringSubmatch(document(t, "docs/go-recipes.md"), -1)
	require.Len(t, sections, 5)
	for _, s := range sections {
		recipe, mistake, headline := s[1], s[2], s[3]
		test := exec.Command(binary, "-test.run=(?i)^Test"+recipe+"$", "-zoobreak.shrink=0")
		test.Dir, test.Env = t.TempDir(), append(slowtest.Env(t, os.Environ()...), "MISTAKE="+mistake)
		out, err := test.CombinedOutput()
		assert.Error(t, err, mistake)
		assert.Contains(t, string(out), headline)
	}
}
