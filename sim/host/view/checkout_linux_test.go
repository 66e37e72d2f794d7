package view

import (
	"encoding/json"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/recorded"
)

var runDate = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)

func hour(n int) time.Time { return time.Date(2024, 5, 1, n, 0, 0, 0, time.UTC) }

func write(t *testing.T, file, content string, at time.Time) {
	require.NoError(t, os.WriteFile(file, []byte(content), 0o644))
	require.NoError(t, os.Chtimes(file, at, at))
}

func timeOf(t *testing.T, v *View, file string) time.Time {
	info, err := os.Stat(file)
	require.NoError(t, err)
	return v.Show(v.Simulated(file), file, AttributesOf(info)).Modified
}

// save returns the checkout of a run that has looked at some files, as a plan stores it.
func save(t *testing.T, dir string, names ...string) (saved *recorded.Checkout) {
	v := New(Config{Project: dir, Date: runDate})
	for _, name := range names {
		assert.Less(t, timeOf(t, v, dir+name), runDate)
	}
	text, err := json.Marshal(v.Checkout())
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &saved))
	require.NoError(t, saved.Validate())
	return saved
}

func TestSavedTimesHoldUntilAFileIsEdited(t *testing.T) {
	origin, clone := tree(t), tree(t)
	write(t, origin+"/the source", "1", hour(1))
	write(t, origin+"/built", "1", hour(2))
	rebuilds := func(saved *recorded.Checkout) bool {
		v := New(Config{Project: clone, Date: runDate, Saved: saved})
		return timeOf(t, v, clone+"/the source").After(timeOf(t, v, clone+"/built"))
	}
	saved := save(t, origin, "/the source", "/built")
	write(t, clone+"/built", "1", hour(3))
	write(t, clone+"/the source", "1", hour(4))
	assert.True(t, rebuilds(nil))
	assert.False(t, rebuilds(saved))

	write(t, clone+"/the source", "2", hour(5))
	assert.True(t, rebuilds(saved), "after an edit")

	write(t, clone+"/built", "2", hour(6))
	write(t, clone+"/the source", "1", hour(7))
	assert.True(t, rebuilds(saved), "after the edit was built and then reverted")
	assert.True(t, rebuilds(save(t, origin, "/the source")), "even if the saved run saw no build")
}

func TestANewFileIsAnEditOfItsDirectory(t *testing.T) {
	dir := tree(t, "rules/first")
	require.NoError(t, os.Chtimes(dir+"/rules", hour(1), hour(1)))
	saved := save(t, dir, "/rules")
	for i, name := range []string{".swap", "second"} {
		write(t, dir+"/rules/"+name, "", hour(2+i))
		require.NoError(t, os.Chtimes(dir+"/rules", hour(2+i), hour(2+i)))
		v := New(Config{Project: dir, Date: runDate, Saved: saved})
		assert.Equal(t, name == "second", timeOf(t, v, dir+"/rules").After(v.Shifted(hour(1))), name)
	}
}

func TestAPlanHasTheTimeButNotTheNameOfADirectoryThatWasNotEntered(t *testing.T) {
	origin, clone := tree(t, "src/private/a"), tree(t, "src/private/a")
	require.NoError(t, os.Chtimes(origin+"/src/private", hour(1), hour(1)))
	saved := save(t, origin, "/src/private")
	require.Len(t, saved.Files, 1)
	assert.Regexp(t, "^src/#[0-9a-f]{8}$", saved.Files[0].Name)
	v := New(Config{Project: clone, Date: runDate, Saved: saved})
	assert.True(t, timeOf(t, v, clone+"/src/private").Equal(v.Shifted(hour(1))))
	assert.Equal(t, "src/private", save(t, origin, "/src/private", "/src/private/a").Files[0].Name)
}

func TestAPlanListsOnlyTheEditedFilesOfALibrary(t *testing.T) {
	dir := tree(t, "node_modules/a/old.js")
	write(t, dir+"/node_modules/a/old.js", "", hour(1))
	require.NoError(t, os.Chtimes(dir+"/node_modules", hour(2), hour(2)))
	write(t, dir+"/node_modules/a/edited.js", "", hour(3))
	files := save(t, dir, "/node_modules/a/old.js", "/node_modules/a/edited.js").Files
	require.Len(t, files, 2)
	assert.Equal(t, []string{"node_modules", "node_modules/a/edited.js"}, []string{files[0].Name, files[1].Name})
}

func TestAReplayFindsTheCommandsOfTodaysPath(t *testing.T) {
	home := tree(t, "old/tool", "new/tool")
	first := New(Config{Home: home, Path: home + "/old"})
	assert.Empty(t, first.Link(Commands+"/tool"))
	replay := New(Config{Home: home, Path: home + "/new", Saved: first.Checkout()})
	assert.Equal(t, first.SearchPath(), replay.SearchPath())
	assert.Equal(t, Home+"/new/tool", replay.Link(Commands+"/tool"))
}

func TestOnlyAnOlderFileWithItsOwnTimeIsAnOutdatedCache(t *testing.T) {
	for _, c := range []struct {
		content    string
		source     time.Time
		isOutdated bool
	}{
		{fmt.Sprint(`{"at": `, hour(2).UnixMilli(), "}"), hour(3), true},
		{"built " + hour(2).Format(time.RFC3339), hour(3), true},
		{fmt.Sprint(hour(2).Unix()), hour(1), false},
		{"limit = 1073741824", hour(3), false},
		{"SQLite format 3\x00", hour(3), true},
		{"SQLite format 3\x00", hour(1), false},
		{"\x7fELF\x00", hour(3), false},
	} {
		dir := tree(t)
		write(t, dir+"/cache", c.content, hour(2))
		write(t, dir+"/source", "", c.source)
		v := New(Config{Project: dir, Date: runDate})
		timeOf(t, v, dir+"/source")
		timeOf(t, v, dir+"/cache")
		v.NoteOpened(v.Simulated(dir + "/cache"))
		assert.Equal(t, c.isOutdated, v.OutdatedCache() != "", c.content)
	}
}

func TestADamagedCheckoutIsRefused(t *testing.T) {
	for _, text := range []string{
		`{}`, `{"dir": "_/../etc"}`, `{"dir": "home/p"}`, `{"dir": "_/p", "shift_days": -1}`, `{"dir": "_/p", "files": ["644 x 0 a"]}`,
	} {
		var c recorded.Checkout
		if json.Unmarshal([]byte(text), &c) == nil {
			assert.Error(t, c.Validate(), text)
		}
	}
}
