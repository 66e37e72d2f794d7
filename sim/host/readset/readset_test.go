package readset

import (
	"archive/zip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func write(t *testing.T, dir, name, content string) string {
	path := filepath.Join(dir, name)
	require.NoError(t, os.WriteFile(path, []byte(content), 0o666))
	return path
}

func TestWhatMakesAJournalStale(t *testing.T) {
	dir, sums := t.TempDir(), Local{}
	sums.Add([]string{write(t, dir, "rules", "a")}, time.Now())
	write(t, dir, "rules", "a")
	write(t, dir, "hunt.log", "")
	require.NoError(t, sums.Check())
	write(t, dir, "override", "")
	require.ErrorContains(t, sums.Check(), "the list of files in "+dir)
	write(t, dir, "rules", "b")
	require.ErrorContains(t, sums.Check(), "rules has changed")
}

func TestAnEditDuringTheHuntIsAChange(t *testing.T) {
	sums := Local{}
	sums.Add([]string{write(t, t.TempDir(), "rules", "a")}, time.Now().Add(-time.Hour))
	require.ErrorContains(t, sums.Check(), "rules has changed")
}

func TestWhichShardsConflict(t *testing.T) {
	shard := func(name, content string) Portable {
		dir := t.TempDir()
		p := OfProject(dir, []string{"/bin/sh", dir, write(t, dir, name, strings.ReplaceAll(content, "DIR", dir))}, time.Now())
		require.Len(t, p, 1)
		return p
	}
	jar := func(class string, builtAt int64) Portable {
		var b strings.Builder
		w := zip.NewWriter(&b)
		entry, err := w.CreateHeader(&zip.FileHeader{Name: "Main.class", Modified: time.Unix(builtAt, 0)})
		require.NoError(t, err)
		entry.Write([]byte(class))
		require.NoError(t, w.Close())
		return shard("app.jar", b.String())
	}
	for name, c := range map[string]struct {
		one, other Portable
		conflict   bool
	}{
		"another checkout":     {shard("run", "cd DIR"), shard("run", "cd DIR"), false},
		"an edit":              {shard("run", "a"), shard("run", "b"), true},
		"other files":          {shard("a", "a"), shard("b", "b"), false},
		"a rebuilt jar":        {jar("a", 1e9), jar("a", 2e9), false},
		"an edited jar":        {jar("a", 1e9), jar("b", 1e9), true},
		"builds of one commit": {Portable{{"app", "1", "c1"}}, Portable{{"app", "2", "c1"}}, false},
		"builds of two":        {Portable{{"app", "1", "c1"}}, Portable{{"app", "2", "c2"}}, true},
	} {
		_, _, found := c.one.With(c.other...).Conflict()
		require.Equal(t, c.conflict, found, name)
	}
}
