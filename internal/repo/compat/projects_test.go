package compat

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	"golang.org/x/tools/txtar"
)

// project is a file in testdata/projects: these fields in YAML, and then its files. Each declares the assertion "holds".
type project struct {
	About         string
	Needs         string // commands
	Dir           string // of test.yaml
	Path          string // comes before the system's PATH; $PWD is the project's folder
	Build, Edit   string // shell commands, which run outside the simulation
	Before, After verdict

	files []txtar.File
}

type verdict string

const pass, fail verdict = "pass", "fail"

// Pinned plans keep their engine, so only new hunts show that today's engine still runs what users have.
func TestOrdinaryProjectsGetTheirVerdictsBeforeAndAfterAnEdit(t *testing.T) {
	t.Parallel()
	files := filesBelow(t, "testdata/projects", ".txtar")
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txtar"), func(t *testing.T) {
			p := readProject(t, file)
			need(t, "sh "+p.Needs, "for c in sh "+p.Needs+"; do command -v $c || exit; done")
			c := p.checkOut(t)
			before := c.hunt(p.Before)
			require.NoError(t, execute(c.top, "sh", "-ec", "PATH=/usr/bin:$PATH; "+p.Edit))
			after := c.hunt(p.After)
			if p.After == fail {
				require.Equal(t, digestIn(t, c.replay(after, fail)), digestIn(t, c.clone().replay(after, fail)))
			} else {
				c.replay(before, pass)
			}
		})
	}
}

func readProject(t *testing.T, file string) project {
	archive, err := txtar.ParseFile(file)
	require.NoError(t, err)
	p, decoder := project{files: archive.Files}, yaml.NewDecoder(bytes.NewReader(archive.Comment))
	decoder.KnownFields(true)
	require.NoError(t, decoder.Decode(&p))
	require.ElementsMatch(t, []verdict{pass, fail}, []verdict{p.Before, p.After})
	return p
}

// workingCopy is a project in a folder.
type workingCopy struct {
	project
	t          *testing.T
	top, cache string
}

// checkOut writes the files as they were an hour ago, and builds them.
func (p project) checkOut(t *testing.T) workingCopy {
	c := workingCopy{p, t, filepath.Join(t.TempDir(), "project"), t.TempDir()}
	written := time.Now().Add(-time.Hour)
	for _, f := range p.files {
		name, mode := filepath.Join(c.top, f.Name), os.FileMode(0o644)
		if bytes.HasPrefix(f.Data, []byte("#!")) {
			mode = 0o755
		}
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, f.Data, mode))
		require.NoError(t, os.Chtimes(name, written, written))
	}
	require.NoError(t, execute(c.top, "sh", "-ec", "PATH=/usr/bin:$PATH; "+p.Build))
	return c
}

// clone returns a copy with another name and depth, in which all files are private and equally old.
func (c workingCopy) clone() workingCopy {
	const script = `mkdir -p "$1" && cp -r . "$1" && chmod -R u+w,go-rwx "$1"
grep -rlIF "$0" "$1" | xargs -r sed -i "s|$0|$1|g"
find "$1" -exec touch -d 2025-06-01 {} +`
	clone := c
	clone.top = filepath.Join(c.t.TempDir(), "src", "another-name")
	require.NoError(c.t, execute(c.top, "sh", "-ec", script, c.top, clone.top))
	return clone
}

// hunt returns the directory of its findings.
func (c workingCopy) hunt(want verdict) string {
	out := c.t.TempDir()
	c.expect(want, "hunt", "test.yaml", "--seeds", "1..1", "--workers", "1", "--shrink", "0", "--out", out)
	return out
}

func (c workingCopy) replay(findings string, want verdict) output {
	plans, _ := filepath.Glob(filepath.Join(findings, "*", "plan.json"))
	require.Len(c.t, plans, 1)
	return c.expect(want, "run", "test.yaml", "--plan", plans[0], "--json")
}

func (c workingCopy) expect(want verdict, args ...string) output {
	c.t.Helper()
	path := strings.TrimPrefix(strings.ReplaceAll(c.Path, "$PWD", c.top)+":/usr/bin:"+os.Getenv("PATH"), ":")
	z := cli{t: c.t, path: "env", dir: filepath.Join(c.top, c.Dir), offline: true, env: []string{"XDG_CACHE_HOME=" + c.cache, shortSeeds}}
	out := z.run(append([]string{"PATH=" + path, binary}, args...)...)
	require.Equal(c.t, map[verdict]int{pass: 0, fail: 1}[want], out.code, "%s\n%s%s", c.About, out.stdout, out.stderr)
	if want == fail {
		require.Contains(c.t, string(out.stdout), "assert-always")
	}
	return out
}
