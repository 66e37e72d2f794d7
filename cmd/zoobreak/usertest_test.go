package main_test

import (
	"archive/zip"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// shopTest is a test in somebody's module. Whether two write at a time is up to the version of a library.
const shopTest = `package shopping

import (
	"strings"
	"testing"
	"time"

	"example.org/shop"
	"github.com/zoobreak/zoobreak/zootest"
)

// TestOther has nothing to do with it, and alone needs an import.
func TestOther(t *testing.T) { t.Fatal(strings.Repeat("other ", 3)) }

func TestShop(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 2, Duration: 3 * time.Second}, func(p *zootest.Process) {
		for p.Running() && shop.Open(p.Name()) {
			p.Acquired(0)
			n := p.Counter("db").Read()
			time.Sleep(100 * time.Millisecond)
			p.Counter("db").Write(n + 1)
			p.Released()
		}
	})
}
`

// shopping makes the module, and a proxy that has two versions of the library.
func shopping(t *testing.T) (dir string) {
	t.Helper()
	tmp := t.TempDir()
	dir = filepath.Join(tmp, "shopping")
	cache, err := exec.Command("go", "env", "GOMODCACHE").Output()
	require.NoError(t, err)
	here, err := filepath.Abs("../..")
	require.NoError(t, err)
	proxy := filepath.Join(tmp, "proxy", "example.org", "shop", "@v")
	for version, open := range map[string]string{"v1.0.0": `true`, "v1.1.0": `client == "client A"`} {
		write(t, filepath.Join(proxy, version+".info"), `{"Version": "`+version+`"}`)
		write(t, filepath.Join(proxy, version+".mod"), "module example.org/shop\n")
		pack(t, filepath.Join(proxy, version+".zip"), "example.org/shop@"+version+"/", map[string]string{
			"go.mod":  "module example.org/shop\n",
			"shop.go": "package shop\n\nfunc Open(client string) bool { return " + open + " }\n",
		})
	}
	write(t, filepath.Join(proxy, "list"), "v1.0.0\nv1.1.0\n")
	t.Setenv("GOPROXY", "file://"+filepath.Join(tmp, "proxy")+",file://"+filepath.Join(strings.TrimSpace(string(cache)), "cache", "download"))
	t.Setenv("GOMODCACHE", filepath.Join(tmp, "modules"))
	t.Setenv("GOFLAGS", "-mod=mod -modcacherw")
	t.Setenv("GONOSUMDB", "*")
	t.Setenv("GONOSUMCHECK", "1")
	t.Setenv("GOWORK", "off")
	t.Setenv("ZOOBREAK_SEEDS", "1..3")
	sums, err := os.ReadFile("../../go.sum")
	require.NoError(t, err)
	write(t, filepath.Join(dir, "go.sum"), string(sums))
	write(t, filepath.Join(dir, "go.mod"), "module example.org/shopping\n\ngo 1.27.0\n\nrequire (\n\texample.org/shop v1.0.0\n\tgithub.com/zoobreak/zoobreak v0.0.0\n)\n\nreplace github.com/zoobreak/zoobreak => "+here+"\n")
	write(t, filepath.Join(dir, "shop_test.go"), shopTest)
	return dir
}

func write(t *testing.T, file, content string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
	require.NoError(t, os.WriteFile(file, []byte(content), 0o666))
}

func pack(t *testing.T, file, prefix string, files map[string]string) {
	t.Helper()
	f, err := os.Create(file)
	require.NoError(t, err)
	defer f.Close()
	z := zip.NewWriter(f)
	for name, content := range files {
		w, err := z.Create(prefix + name)
		require.NoError(t, err)
		_, err = w.Write([]byte(content))
		require.NoError(t, err)
	}
	require.NoError(t, z.Close())
}

func goTestIn(dir string, args ...string) (string, error) {
	c := exec.Command("go", append([]string{"test", "-count=1"}, args...)...)
	c.Dir = dir
	out, err := c.CombinedOutput()
	return string(out), err
}

// What somebody's own test has found is replayed, shrunk, handed on, and tried with other versions, as what is found in a
// built-in scenario is.
func TestPlansOfSomebodysTest(t *testing.T) {
	slowtest.LongOnly(t, "it compiles zoobreak twice more")
	dir := shopping(t)
	out, err := goTestIn(dir, "-v", "-run", "TestShop")
	require.Error(t, err, out)
	line := regexp.MustCompile(`zb1:\S+`).FindString(out)
	require.NotEmpty(t, line, out)
	plans, err := filepath.Glob(filepath.Join(dir, "testdata/zoobreak/TestShop-*.json"))
	require.NoError(t, err)
	require.Len(t, plans, 1)

	for _, plan := range []string{plans[0], line} {
		r := zoobreakIn(t, dir, "replay", plan)
		require.Equal(t, 1, r.code, r.err)
		require.Contains(t, r.out, "reproduced:\nLost update under a lock, rule ME-effect")
	}
	r := zoobreak(t, "replay", line)
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "the plan is for the test TestShop of the package example.org/shopping, which is not in the module here")

	r = zoobreakIn(t, dir, "versions", plans[0], "--module", "example.org/shop", "v1.0.0", "v1.1.0", "v3.0.0")
	require.Equal(t, 1, r.code, r.err)
	require.Regexp(t, `(?m)^v1\.0\.0 +fails +ME-effect.*\nv1\.1\.0 +fixed .*\nv3\.0\.0 +unknown .*v3\.0\.0`, r.out)

	r = zoobreakIn(t, dir, "doctor", plans[0])
	require.Zero(t, r.code, r.err)
	require.Contains(t, r.out, "TestShop: 10 replays of the plan")

	t.Run("hunt", func(t *testing.T) { huntedInShards(t, dir, plans[0]) })
	t.Run("accept", func(t *testing.T) { acceptedInShards(t, dir, plans[0]) })
	t.Run("export", func(t *testing.T) { exported(t, dir, plans[0]) })
	t.Run("shrink", func(t *testing.T) { shrunkToATest(t, dir, plans[0]) })
	t.Run("states", func(t *testing.T) { states(t, dir, plans[0]) })
}

// The command hunts the test that a plan is of, and what it finds is merged and walked through like anything else.
func huntedInShards(t *testing.T, dir, plan string) {
	out := t.TempDir()
	one, two := filepath.Join(out, "1.json"), filepath.Join(out, "2.json")
	for shard, file := range map[string]string{"1/2": one, "2/2": two} {
		r := zoobreakIn(t, dir, "hunt", plan, "--seeds", "1..4", "--shard", shard, "--result", file, "--out", out, "-v")
		require.Equal(t, 1, r.code, r.err)
		require.Contains(t, r.out, "ack-before-sync, planted in TestShop, violated ")
	}
	require.Regexp(t, `(?s)4 seeds \(\d+ runs\) from 2 files.*ME-effect`, zoobreakIn(t, dir, "merge", one, two).out)
	write(t, filepath.Join(dir, "testdata", "prices"), "higher")
	zoobreakIn(t, dir, "hunt", plan, "--seeds", "5..5", "--result", two, "--out", out)
	require.Contains(t, zoobreakIn(t, dir, "merge", one, two).err, "the digest of the test's source differs")
	found, err := filepath.Glob(filepath.Join(out, "TestShop-me-effect-*"))
	require.NoError(t, err)
	require.Contains(t, zoobreakIn(t, dir, "inspect", found[0]).out, "TestShop: Lost update under a lock (update lost")
	require.Contains(t, zoobreakIn(t, dir, "inspect", plan).out, "TestShop: Lost update under a lock (update lost")
	require.Contains(t, zoobreakIn(t, filepath.Join(dir, "testdata"), "replay", found[0]).out, "reproduced:\nLost update under a lock, rule ME-effect", "a finding knows its package")
	require.Equal(t, 64, zoobreakIn(t, dir, "hunt", plan, "--strategy", "guided").code)
}

func acceptedInShards(t *testing.T, dir, plan string) {
	source, result := filepath.Join(dir, "shop_test.go"), filepath.Join(t.TempDir(), "1.json")
	defer write(t, source, shopTest)
	write(t, source, strings.Replace(shopTest, "\t})\n", `	}, zootest.Accept("ME-effect", "a demo"), zootest.Accept("ME-belief", "a demo"))`+"\n", 1))
	r := zoobreakIn(t, dir, "hunt", plan, "--seeds", "1..4", "--shard", "1/1", "--result", result, "--out", t.TempDir())
	require.Zero(t, r.code, r.out+r.err)
	require.Zero(t, zoobreakIn(t, dir, "merge", result, "--out", t.TempDir()).code)
}

// What is shrunk is analysed, and written as a test that fails by itself.
func shrunkToATest(t *testing.T, dir, plan string) {
	file := filepath.Join(dir, "inline_test.go")
	defer os.Remove(file)
	r := zoobreakIn(t, dir, "shrink", plan, "--analyse", "--test", file, "--out", t.TempDir())
	require.Equal(t, 1, r.code, r.err)
	require.Contains(t, r.out, "other latencies")
	offered := regexp.MustCompile(`To keep: +cp (\S+) `).FindStringSubmatch(r.out)
	require.NotNil(t, offered, r.out)
	smaller, err := hunt.LoadRepro(offered[1])
	require.NoError(t, err)
	require.True(t, smaller.Neighbors.Measured())
	require.Equal(t, "example.org/shopping", smaller.Package)
	out, err := goTestIn(dir, "-run", "TestShop_")
	require.Error(t, err)
	require.Regexp(t, `(?s)ME-effect \[.*go test -run '\^TestShop_\w+\$' example.org/shopping\n`, out)
}

// The exported module shows the failure by go test alone.
func exported(t *testing.T, dir, plan string) {
	to := filepath.Join(t.TempDir(), "handed on")
	r := zoobreakIn(t, dir, "export", plan, to)
	require.Zero(t, r.code, r.err)
	require.Contains(t, contents(t, to, "go.mod"), "github.com/zoobreak/zoobreak => ./third_party/")
	require.FileExists(t, filepath.Join(to, "README.md"))
	out, err := goTestIn(to, "-v")
	require.Error(t, err)
	require.Contains(t, out, "ME-effect [")
	require.Contains(t, out, "TestShop-exported.json", "the plan is what fails")
	require.NotContains(t, out, "TestOther")
	r = zoobreakIn(t, dir, "export", plan, to)
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "already exists")
}

// states takes a plan through all of them.
func states(t *testing.T, dir, plan string) {
	good, err := os.ReadFile(plan)
	require.NoError(t, err)
	ask := func(code int, says string, args ...string) {
		t.Helper()
		r := zoobreakIn(t, dir, append([]string{"plans", "./..."}, args...)...)
		require.Equal(t, code, r.code, r.out+r.err)
		require.Regexp(t, says, r.out)
	}
	ask(1, `^fails +example\.org/shopping +TestShop-\w+\.json +ME-effect`)

	idle := regexp.MustCompile(`"clients": 2,`).ReplaceAll(good, []byte(`"clients": 2, "idle": [1],`))
	write(t, plan, strings.Replace(string(idle), `"tier":`, `"fired": ["kill server 1"], "tier":`, 1))
	ask(2, `^drifted .*the fault "kill server 1" no longer fires`)
	ask(1, `^fails .*refreshed: ME-effect.*\n1 plan: 1 fail, `, "--refresh")
	ask(1, `^fails`)

	write(t, plan, string(idle))
	ask(0, `^fixed`)
	write(t, plan, strings.Replace(string(good), `"clients": 2,`, `"clients": 2000,`, 1))
	ask(64, `^unreadable .*clients is 2000`)
}
