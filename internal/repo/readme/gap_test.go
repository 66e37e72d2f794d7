package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const gap = "<!-- internal/repo/readme breaks this block, and fixes it -->\n```go\n"

// The lock that looks first and watches then fails with a small plan, fails again in the module that is
// exported, and passes with the fix that stands there.
func TestTheGapBetweenLookingAndWatching(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "the exported module compiles its own copy of zoobreak")
	text := document(t, "internal/repo/readme/testdata/gap.md")
	block := goBlock(t, text, gap)
	dir := moduleOf(t, block)
	out, err := inModule(t, dir, "test", "-count=1", "-v")
	require.Error(t, err, out)
	require.Regexp(t, `(?s)program-stuck \[bug\].*lock_test\.go:17 .* to [0-4] faults? and .* replayed [1-9]\d* of \d+`, out)
	require.Regexp(t, `(?s)acquires lock.*releases lock.*deletes? /lock.*sends exists /lock`, out)
	t.Log(out)

	saved, err := os.ReadFile(filepath.Join(dir, reproduce.FindStringSubmatch(out)[2]))
	require.NoError(t, err)
	require.Contains(t, string(saved), `"zoobreak": "`)

	handed := filepath.Join(t.TempDir(), "handed")
	export := exec.Command(zoobreak, "export", reproduce.FindStringSubmatch(out)[2], handed)
	export.Dir = dir
	said, err := export.CombinedOutput()
	require.NoError(t, err, string(said))
	t.Run("exported", func(t *testing.T) {
		out, err := inModule(t, handed, "test", "-count=10", "-failfast") // in tier A a plan nearly always runs alike
		require.Error(t, err, out)
		require.Contains(t, out, "program-stuck [bug]")
	})

	require.NoError(t, os.WriteFile(filepath.Join(dir, "lock_test.go"), []byte(fixedBlock(t, text, gap)), 0o666))
	requirePasses(t, dir)
}

// requirePasses runs the test of a module: its saved plans, and in make long all its seeds.
func requirePasses(t *testing.T, dir string) {
	t.Helper()
	out, err := inModule(t, dir, append([]string{"test", "-count=1"}, slowtest.Size([]string{"-zoobreak.seeds=1..20"}, nil)...)...)
	require.NoError(t, err, out)
}

// fixedBlock returns the Go block after a marker, with the next diff applied.
func fixedBlock(t *testing.T, text, marker string) string {
	_, rest, _ := strings.Cut(text, marker)
	fix := regexp.MustCompile("```diff\n-(.*)\n\\+(.*)\n").FindStringSubmatch(rest)
	return strings.Replace(goBlock(t, text, marker), fix[1], fix[2], 1)
}
