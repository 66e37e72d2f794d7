//go:build unix

package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// dist packages the binary of these tests into dist in the tutorial's directory.
func (x *tutorial) dist(env ...string) (string, error) {
	c := exec.Command(filepath.Join(root, "scripts/dist.sh"))
	c.Env = append(os.Environ(), "BINARY="+zoobreak, "DIST="+filepath.Join(x.dir, "dist"), "VERSION=v1.2.3-rc.4")
	c.Env = append(c.Env, env...)
	out, err := c.CombinedOutput()
	return string(out), err
}

// install builds the package of one format, and runs the command that docs/install.md gives for it.
func (x *tutorial) install(format, tool, before string) {
	x.t.Helper()
	out, err := x.dist("FORMATS=" + format)
	require.NoError(x.t, err, out)
	x.expect("cd dist && sha256sum -c SHA256SUMS", 0, ": OK")
	shown := regexp.MustCompile("\\| `(" + tool + " [^`]*dist/[^`]*)`").FindStringSubmatch(document(x.t, "docs/install.md"))
	require.NotNil(x.t, shown, tool)
	x.expect(before+shown[1], 0, "")
}

const (
	hasWheelTools = "python3 -c 'import pip, tomllib, venv'"
	// The environment takes pip, pytest and kazoo from the system.
	inNewVenv = "python3 -m venv --system-site-packages --without-pip venv && PIP_NO_INDEX=1 venv/bin/python -m "
)

func TestEachPackageHuntsWithoutGo(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	for _, p := range []struct{ format, needs, tool, before, bin, file string }{
		{"archive", "true", "tar", "", "zoobreak_1.2.3-rc.4_linux_amd64", "zoobreak_1.2.3-rc.4_linux_amd64.tar.gz"},
		{"wheel", hasWheelTools, "pip", inNewVenv, "venv/bin", "zoobreak-1.2.3rc4-py3-none-manylinux_2_17_x86_64.musllinux_1_1_x86_64.whl"},
		{"npm", "npm --version", "npm", "echo {} >package.json && HOME=$PWD npm_config_offline=true ", "node_modules/.bin", "zoobreak_1.2.3-rc.4_linux_x64.tgz"},
		{"deb", "dpkg --version", "dpkg", `mkdir root && dpkg() { /usr/bin/dpkg --root=root --log=log --force-not-root --force-bad-path "$@"; } && `, "root/usr/bin", "zoobreak_1.2.3-rc.4_amd64.deb"},
	} {
		t.Run(p.format, func(t *testing.T) {
			if p.format != "archive" {
				slowtest.LongOnly(t, "it compresses the binary once more")
			}
			if !netns.Enter(t) {
				return
			}
			x := openTutorial(t, "docs/install.md", p.needs)
			x.install(p.format, p.tool, p.before)
			require.FileExists(t, filepath.Join(x.dir, "dist", p.file))
			require.NoFileExists(t, filepath.Join(x.dir, "LICENSE"), "it would replace the user's own")
			only := "PATH=" + filepath.Join(x.dir, p.bin) + " "
			x.expect(only+"zoobreak version", 0, "the go command is not on PATH")
			x.expect(only+"zoobreak hunt --seeds 1..1 -- /bin/sh -c 'echo zoobreak: fail on purpose'", 1, "on purpose")
			if slowtest.Long() {
				x.expect(only+commandOf(t, "docs/install.md", "zoobreak hunt"), 1, "naive recipes")
			}
		})
	}
}

// The names of a development version's tar files must not be valid, and higher, versions of a Python package.
func TestPipFindsTheWheelAmongThePackages(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	x := openTutorial(t, "docs/install.md", hasWheelTools+" && npm --version")
	out, err := x.dist("FORMATS=archive wheel npm", "VERSION=v0.1.0-dev.12+g1a2b3c4d", "BINARY=/bin/true")
	require.NoError(t, err, out)
	x.expect(inNewVenv+"pip install --find-links dist zoobreak", 0, "Successfully installed zoobreak-0.1.0.dev12+g1a2b3c4d")
}

func TestDistRefusesBadInput(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	x := &tutorial{t: t, dir: t.TempDir()}
	for _, variable := range []string{"VERSION=1.2", "FORMATS=rpm", "PLATFORMS=plan9/386"} {
		out, err := x.dist("FORMATS=archive", variable)
		require.Error(t, err, variable)
		require.Contains(t, out, variable[strings.Index(variable, "=")+1:]+" is not")
		require.NoDirExists(t, filepath.Join(x.dir, "dist"))
	}
}
