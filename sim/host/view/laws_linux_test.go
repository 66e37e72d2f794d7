package view

import (
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// That holds in a new run, in its repetitions at a later date, and in their replays after other files have appeared.
func TestNoFileIsFromTheFuture(t *testing.T) {
	dir := tree(t)
	rapid.Check(t, func(r *rapid.T) {
		date := started.UTC().AddDate(0, 0, rapid.IntRange(-9000, 400).Draw(r, "days to the date"))
		age := rapid.Map(rapid.Int64Range(1, 400*24*3600), func(s int64) time.Time { return started.Add(-time.Duration(s) * time.Second) })
		times := rapid.SliceOfN(age, 2, 6).Draw(r, "times")
		var files []string
		for i, at := range times {
			files = append(files, fmt.Sprint(dir, "/", i))
			write(t, files[i], "text", at)
		}
		first := New(Config{Project: dir, Date: date})
		seen := files[:rapid.IntRange(1, len(files)).Draw(r, "seen")]
		for _, file := range seen {
			require.Less(r, timeOf(t, first, file), date)
		}
		realTimes := rapid.Bool().Draw(r, "real times")
		again := New(Config{Project: dir, Date: date, Saved: first.Later(date, realTimes)})
		require.GreaterOrEqual(r, again.Date(), date)
		for i, file := range files {
			shown := timeOf(t, again, file)
			require.Less(r, shown, again.Date())
			if realTimes && i < len(seen) {
				require.True(r, shown.Equal(times[i]), "a cache that has noted a real time must see an edit")
			}
		}
	})
}

func TestASavedPathHasOnlyTheDirectoriesThatTheRunUsed(t *testing.T) {
	top := tree(t, "tools/cc", "later/cc", "private/other", "printed/other", "project/a")
	path := strings.ReplaceAll("@/private:@/tools:@/later:@/printed", "@", top)
	v := New(Config{Project: top + "/project", Path: path})
	v.Link(Commands + "/cc")
	v.NotePrinted("looking in " + top + "/printed")
	saved := v.Checkout()
	assert.NotRegexp(t, "private|later", saved.Path)
	assert.Regexp(t, "/tools:.*/printed:.*/usr/bin", saved.Path)

	replay := New(Config{Project: top + "/project", Path: path, Saved: saved})
	assert.Len(t, replay.SearchPath(), len(v.SearchPath()))
	assert.Empty(t, replay.Link(Commands+"/cc"))
	assert.Equal(t, top+"/private/other", replay.Link(Commands+"/other"), "an edited program still finds its commands")
}

func TestASavedPathHasWhatAWrapperOrARelativeDirectoryHasSupplied(t *testing.T) {
	top := tree(t, "shims/tool", "wrapped/tool", "private/tool", "project/sub/node_modules/.bin/lint")
	for _, dir := range []string{"/shims", "/wrapped", "/private"} {
		require.NoError(t, os.WriteFile(top+dir+"/tool", []byte("#!/bin/sh\n"), 0o755))
	}
	path := strings.ReplaceAll("@/shims:@/wrapped:@/private:~/private/bin:node_modules/.bin:.", "@", top)
	v := New(Config{Project: top + "/project", Path: path})
	v.Link(Commands + "/tool")
	v.NoteFound(top + "/wrapped/tool")
	v.Link(Commands + "/lint")
	v.NoteFound(top + "/project/sub/node_modules/.bin/lint")
	saved := v.Checkout()
	assert.NotContains(t, saved.Path, "private")
	assert.Regexp(t, `/shims:.*/wrapped:/_+:_+:node_modules/\.bin:\.:`, saved.Path)
	assert.Len(t, New(Config{Project: top + "/project", Path: path, Saved: saved}).SearchPath(), len(v.SearchPath()))
}

func TestAfterAnEditAPlanHasThePathOfNewRuns(t *testing.T) {
	top := tree(t, "private/other", "project/a")
	c := Config{Project: top + "/project", Path: top + "/private"}
	first := New(c)
	c.Saved = first.Checkout()
	c.Saved.Files = []recorded.CheckoutFile{{Name: "a", Sum: 1}}
	assert.Equal(t, first.SearchPath(), New(c).SearchPath())
	c.EditsKeepPath = true
	assert.NotContains(t, New(c).SearchPath(), "private")
}

func TestAFileWithAChecksumIsSealed(t *testing.T) {
	const settings = "data=/srv/data\n"
	sum := fmt.Sprintf("%x", sha256.Sum256([]byte(settings)))
	for _, c := range []struct {
		name, content, other, otherContent string
		want                               bool
	}{
		{"app.conf", settings, "notes.txt", "nothing", false},
		{"app.conf", settings, "SUMS", sum + "  app.conf", true},
		{"app.conf", settings, "src/check.py", `WANT = "` + strings.ToUpper(sum) + `"`, true},
		{"app.conf", settings, "app.conf.sig", "", true},
		{"app.conf", settings + "crc32=1c291ca3\n", "notes.txt", "", true},
		{"app.conf", settings + "digest=sha256\nhash: murmur\n", "notes.txt", "", false},
		{"app.d", settings, "SUMS", sum, false},
	} {
		dir := tree(t, c.name, c.other)
		require.NoError(t, os.WriteFile(dir+"/"+c.other, []byte(c.otherContent), 0o644))
		assert.Equal(t, c.want, New(Config{Project: dir}).IsSealed(dir+"/"+c.name, []byte(c.content)), c)
	}
}
