package view

import (
	"os"
	"path"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// tree makes executable files in a new directory.
func tree(t *testing.T, names ...string) string {
	top := resolve(t.TempDir())
	for _, name := range names {
		require.NoError(t, os.MkdirAll(path.Dir(top+"/"+name), 0o755))
		require.NoError(t, os.WriteFile(top+"/"+name, nil, 0o755))
	}
	return top
}

func TestOnlyTheProjectsOwnDirectoriesMoveWithIt(t *testing.T) {
	home := tree(t, "src/repo/.git", "src/repo/tests/a", "src/other/a", "src/service/a")
	v := New(Config{Project: home + "/src/repo/tests", Home: home, Relative: []string{"../../service"}})
	for file, name := range map[string]string{
		home + "/src/repo/tests/a":  v.project + "/a",
		home + "/src/repo/tests2":   path.Join(v.project, "../tests2"),
		home + "/src/service/a":     path.Join(v.project, "../../service/a"),
		home + "/src/other/a":       Home + "/src/other/a",
		path.Dir(home) + "/outside": path.Dir(home) + "/outside",
	} {
		assert.Equal(t, name, v.Simulated(file))
		assert.Equal(t, file, v.Real(name))
		assert.Equal(t, `File "`+file+`".`, v.RealText(`File "`+name+`".`))
	}
	assert.Equal(t, Home, v.Link(home))
	assert.Regexp(t, "^/simhost(/_)+/repo/tests$", v.project)
	assert.Equal(t, path.Dir(v.project), v.Link(Home+"/src/repo"))
	assert.Empty(t, v.Link(v.project))
	assert.Equal(t, v.project, v.Redirect(home+"/src/repo/tests"), "find would not enter a link")
	assert.Equal(t, path.Dir(home)+"/tools", v.Target(Home+"/link", "../tools"))
	assert.Equal(t, "../lib", v.Target(v.project+"/link", "../lib"))
}

func TestSharedDirectoriesKeepTheirPaths(t *testing.T) {
	for _, dir := range []string{"/", "/tmp", "/usr"} {
		assert.Equal(t, path.Join(dir, "lib"), New(Config{Project: dir, Home: dir}).Simulated(path.Join(dir, "lib")))
	}
	assert.Equal(t, "/proc", New(Config{Home: "/"}).Link(Home+"/proc"), "the real /proc must stay out of reach")
	assert.Empty(t, New(Config{}).Real(Home+"/etc"))
}

func TestOnlyPathsAreTranslated(t *testing.T) {
	v := &View{moved: []mapping{{"/P", "/srv/my app"}, {"/Q", "/usr"}}}
	assert.Equal(t, "#!/P/py -I/P --in=/P/a:/P file:///P/b /Q/bin/env",
		v.SimulatedText("#!/srv/my app/py -I/srv/my app --in=/srv/my app/a:/srv/my app file:///srv/my app/b /usr/bin/env"))
	const others = "/srv/my apple /x/srv/my app ./srv/my app http://web/srv/my app zk:2181/usr/bin /usr/locks /usr/lib /usr"
	assert.Equal(t, others, v.SimulatedText(others))
}

func TestCommandsFollowTheUsersPath(t *testing.T) {
	home := tree(t, "first/sh", "last/cat", "last/own-tool")
	v := New(Config{Uniform: true, Home: home, Path: home + "/first:" + standardPath + ":" + home + "/last"})
	for command, target := range map[string]string{"sh": Home + "/first/sh", "cat": "", "own-tool": Home + "/last/own-tool", "none": ""} {
		assert.Equal(t, target, v.Link(Commands+"/"+command))
	}
}

func TestFilesBesideACommandAreFound(t *testing.T) {
	home := tree(t, "a/bin/tool-a", "a/lib/x", "b/bin/tool-b", "b/lib/x", "b/node_modules/x")
	require.NoError(t, os.WriteFile(home+"/b/bin/settings.sh", nil, 0o644))
	v := New(Config{Uniform: true, Home: home, Path: home + "/a/bin:" + home + "/b/bin"})
	assert.Equal(t, Root+"/lib/x", v.Redirect(Root+"/lib/x"), "a run must not depend on commands that it does not use")
	v.Link(Commands + "/tool-b")
	assert.Equal(t, Home+"/b/lib/x", v.Redirect(Commands+"/../lib/x"))
	assert.Equal(t, Root+"/node_modules", v.Redirect(Root+"/node_modules"))
	assert.Equal(t, Home+"/b/bin/settings.sh", v.Link(Commands+"/settings.sh"))
	assert.Empty(t, v.Find("settings.sh"))
}

func TestATestsTemporaryDirectoryHasAFixedPath(t *testing.T) {
	var c Config
	dir := t.TempDir()
	c.AddTemporary([]string{dir + "/server", "--data=" + dir, os.TempDir() + "/server.sock"})
	assert.Len(t, c.Others, 1)
	assert.Equal(t, Root+"/dir1/001/server", New(c).Simulated(dir+"/server"))
}
