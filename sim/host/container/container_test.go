package container

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func newSpec(t *testing.T) *Spec {
	s, err := New(&Image{Name: "app", Dir: t.TempDir(), Entrypoint: []string{"entry"}, Cmd: []string{"serve"}})
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(s.Dir+"/etc", 0o755))
	return s
}

func TestLinksStayInTheRoot(t *testing.T) {
	s, mounted := newSpec(t), t.TempDir()
	for link, target := range map[string]string{s.Dir + "/abs": "/etc", s.Dir + "/etc/up": "../../../..", s.Dir + "/loop": "/loop", mounted + "/out": "../x"} {
		require.NoError(t, os.Symlink(target, link))
	}
	require.NoError(t, s.Mount(mounted, "/abs/app"))
	s.AddVolume("/etc/app/modules")
	for name, want := range map[string]string{
		"/abs/up/abs/a": s.Dir + "/etc/a", "/../a": s.Dir + "/a", "/loop/a": "", "/etc/app/a": s.Binds[0].Source + "/a", "/etc/app/out": s.Dir + "/etc/x",
		"/etc/app/modules/a": s.Dir + "/etc/app/modules/a",
	} {
		got, _ := s.Find(name)
		assert.Equal(t, want, got, name)
	}
}

func TestCommandsFollowDockersRules(t *testing.T) {
	s := newSpec(t)
	for want, given := range map[string][2][]string{
		"entry serve": {}, "entry a": {nil, {"a"}}, "entry": {nil, {}}, "e": {{"e"}, nil}, "a": {{}, {"a"}}, "b": {{""}, {"b"}},
	} {
		require.NoError(t, s.SetCommand(given[0], given[1]))
		assert.Equal(t, want, strings.Join(s.Args, " "))
	}
	assert.ErrorContains(t, s.SetCommand([]string{}, nil), "needs a command")
}

func TestAccounts(t *testing.T) {
	s := newSpec(t)
	require.NoError(t, os.WriteFile(s.Dir+"/etc/passwd", []byte("db:x:70:71::/db:/bin/sh\n"), 0o644))
	require.NoError(t, os.WriteFile(s.Dir+"/etc/group", []byte("staff:x:50:\n"), 0o644))
	for user, want := range map[string]Account{"": {0, 0, "/"}, "db": {70, 71, "/db"}, "70:staff": {70, 50, "/db"}, "1001": {1001, 0, "/"}, "5:6": {5, 6, "/"}} {
		s.User = user
		got, err := s.Account()
		require.NoError(t, err)
		assert.Equal(t, want, got, user)
	}
	s.User = "web"
	_, err := s.Account()
	assert.EqualError(t, err, `the image app has no user "web"`)
}
