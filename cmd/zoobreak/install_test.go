package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The commands for the published module.
const (
	goInstall = "go install github.com/zoobreak/zoobreak/cmd/zoobreak@latest"
	goGetTool = "go get -tool github.com/zoobreak/zoobreak/cmd/zoobreak@latest"
)

// newUser is a machine that has Go and has never seen zoobreak. Its only sources of modules are directories.
type newUser struct {
	home string
	env  []string
}

func (u *newUser) paste(t *testing.T, dir, command string) result {
	t.Helper()
	return paste(t, dir, command, u.env...)
}

func (u *newUser) must(t *testing.T, dir, command string) string {
	t.Helper()
	r := u.paste(t, dir, command)
	require.Zero(t, r.code, "%s\n%s%s", command, r.out, r.err)
	return r.out
}

// folder makes an empty directory.
func (u *newUser) folder(t *testing.T, name string) string {
	dir := filepath.Join(u.home, name)
	require.NoError(t, os.MkdirAll(dir, 0o777))
	return dir
}

// emptyHome returns an empty directory that has the same path every time. The build cache is keyed by the
// paths of sources, so a later run compiles only the packages that have changed.
func emptyHome(t *testing.T) string {
	cache, err := os.UserCacheDir()
	require.NoError(t, err)
	home := filepath.Join(cache, "zoobreak", "test-installing")
	require.NoError(t, os.RemoveAll(home))
	require.NoError(t, os.MkdirAll(home, 0o777))
	t.Cleanup(func() { os.RemoveAll(home) })
	return home
}

// The go command packs the module itself here, so a replace directive, an embedded file that a nested module takes away, or a
// file name that a module may not have fails this test as it would fail a user.
func TestInstalling(t *testing.T) {
	slowtest.LongOnly(t, "go install and go get -tool compile everything twice")
	slowtest.ShortSeeds(t)
	u := &newUser{home: emptyHome(t)}
	dependencies := "file://" + strings.TrimSpace(u.must(t, ".", "go env GOMODCACHE")) + "/cache/download"
	u.env = []string{
		"HOME_DIR=" + u.home, "GOMODCACHE=" + filepath.Join(u.home, "modules"), "GOBIN=" + u.folder(t, "bin"), "GOPROXY=" + dependencies,
		"PATH=" + u.folder(t, "bin") + string(os.PathListSeparator) + os.Getenv("PATH"),
		"GOFLAGS=-modcacherw -vet=off", "GOSUMDB=off", "GOWORK=off", "ZOOBREAK_TIER=", "GIT_ALLOW_PROTOCOL=file",
		"GODEBUG=goindex=0", // the index assumes that a module version never changes, and v0.1.0 here does
	}
	u.must(t, "../..", `git ls-files -z --cached --others --exclude-standard | tar --null -T - -c | tar -x -C `+u.folder(t, "repository"))
	u.must(t, u.folder(t, "repository"), "git init -q && git add -A -f && git -c user.name=test -c user.email=test@example.org commit -qm release && git tag v0.1.0")

	u.must(t, u.home, `GOPRIVATE=github.com/zoobreak GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0="url.file://$HOME_DIR/repository.insteadOf" `+
		"GIT_CONFIG_VALUE_0=https://github.com/zoobreak/zoobreak "+goInstall)
	require.Regexp(t, `^zoobreak v0\.1\.0 .*\n.*\nzoobreak test: available`, u.must(t, u.home, "zoobreak version"))

	// What the go command downloaded is laid out as a module proxy. From here on nothing else has zoobreak.
	u.must(t, u.home, "mkdir -p proxy/github.com && mv modules/cache/download/github.com/zoobreak proxy/github.com && rm -rf repository modules/cache/vcs modules/github.com/zoobreak")
	u.env = append(u.env, "GOPROXY=file://"+filepath.Join(u.home, "proxy")+","+dependencies)
	u.must(t, u.home, "rm bin/zoobreak && "+goInstall)

	t.Run("outside any module", u.huntsAnywhere)
	t.Run("in an empty module", u.followsTheREADME)
}

func (u *newUser) huntsAnywhere(t *testing.T) {
	dir := u.folder(t, "anywhere")
	r := requireReproduces(t, dir, "zoobreak hunt lock --seeds 1..1", "determinism: deterministic runtime", u.env...)
	requireReproduces(t, dir, printed(t, toReproduce, r.out), "reproduced:", u.env...)

	finding := filepath.Dir(printed(t, `(?m)^first finding:  (.*)`, r.out))
	require.Contains(t, u.paste(t, dir, "PATH=$GOBIN zoobreak replay "+finding).err, "building the deterministic runtime needs Go, and the go command is not on PATH")

	exported := u.must(t, dir, printed(t, "(zoobreak export [^<]*)", withoutSpans(contents(t, dir, finding, "report.html"))))
	requireReproduces(t, dir, printed(t, `to see it fail: (.*)`, exported), "-exported.json", u.env...)
}

func (u *newUser) followsTheREADME(t *testing.T) {
	dir := u.folder(t, "my lock")
	write(t, filepath.Join(dir, "lock_test.go"), printed(t, "(?s)compiles and runs this block -->\n```go\n(.*?)```", contents(t, "../..", "README.md")))
	u.must(t, dir, "go mod init example.org/mylock && "+goGetTool+" && go mod tidy -e") // -e: the tests of dependencies may need modules that are not here
	require.Contains(t, u.must(t, dir, "go tool zoobreak version"), "zoobreak v0.1.0 ")
	for _, test := range []string{"go test", "zoobreak test", "go tool zoobreak test"} {
		require.NoError(t, os.RemoveAll(filepath.Join(dir, "testdata")))
		r := requireReproduces(t, dir, test, "--- FAIL: TestLock", u.env...)
		command := printed(t, toReproduce, r.out)
		require.True(t, strings.HasPrefix(command, test+" "), command)
		requireReproduces(t, dir, command, "--- FAIL: TestLock", u.env...)
	}
	plan := matches(t, filepath.Join(dir, "testdata/zoobreak"), "*.json")[0]
	exported := u.must(t, dir, "zoobreak export testdata/zoobreak/"+filepath.Base(plan)+" '../handed on'")
	requireReproduces(t, dir, printed(t, `to see it fail: (.*)`, exported), "-exported.json", u.env...)
}
