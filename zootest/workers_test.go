package zootest

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func huntAfter(t *testing.T, first func()) {
	Hunt(t, World{Servers: 1, Clients: 1, Duration: 3 * time.Second}, func(p *Process) {
		first()
		alone(p)
	})
}

func init() {
	victims = append(victims, []testing.InternalTest{
		{Name: "SkipsInside", F: func(t *testing.T) { huntAfter(t, func() { t.Skip("no database") }) }},
		{Name: "SkipsAndFails", F: func(t *testing.T) {
			Hunt(t, World{Clients: 2}, func(p *Process) {
				if p.Index() == 1 {
					t.SkipNow()
				}
				time.Sleep(time.Second)
				t.Error("the other client fails")
			})
		}},
		{Name: "DropsProperty", F: func(t *testing.T) { huntAfter(t, func() { Always("late", func(*Tree) error { return nil }) }) }},
		{Name: "SkipsInWorker", F: func(t *testing.T) {
			if os.Getenv(worker.Env) != "" {
				t.Skip()
			}
			huntAfter(t, func() {})
		}},
		{Name: "ChangesDir", F: func(t *testing.T) {
			t.Chdir("fixtures")
			dir, _ := os.Getwd()
			huntAfter(t, func() { t.Error("it runs in", filepath.Base(dir)) })
		}},
		{Name: "LeavesPackage", F: func(t *testing.T) {
			t.Chdir(t.TempDir())
			huntAfter(t, func() { t.Error("it fails") })
		}},
		{Name: "OnlyAsserts", F: func(t *testing.T) { HuntCluster(t, dialing("db1:80")) }},
		{Name: "ReachesNobody", F: func(t *testing.T) { HuntCluster(t, dialing("db1:81")) }},
	}...)
}

// dialing is a cluster whose programs record nothing.
func dialing(address string) Cluster {
	server := func(p *Process) {
		listener, _ := p.Listen("tcp", ":80")
		defer listener.Close()
		<-p.Context().Done()
	}
	client := func(p *Process) {
		for ; p.Running(); time.Sleep(time.Second) {
			if conn, err := p.Dial("tcp", address, time.Second); err == nil {
				conn.Close()
			}
		}
	}
	return Cluster{Servers: []Role{{Name: "db", Count: 1, Run: server}}, Clients: []Role{{Name: "app", Count: 1, Run: client}}}
}

func TestAClusterThatOnlyAssertsPassesIfItReachesAServer(t *testing.T) {
	passed, output := victim(t, t.TempDir(), "^OnlyAsserts$")
	require.True(t, passed, output)
	_, output = victim(t, t.TempDir(), "^ReachesNobody$")
	require.Contains(t, output, "prove nothing")
}

func TestGoTestLearnsWhatWorkersRead(t *testing.T) {
	slowtest.ShortSeeds(t)
	if os.Getenv("ZOOTEST_READS") != "" { // a victim would not do: testing.Main logs no inputs
		huntAfter(t, func() { os.ReadFile(os.Getenv("ZOOTEST_INPUT")) })
		return
	}
	module, outside := t.TempDir(), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(module, "go.mod"), nil, 0o666))
	logAfterReading := func(file string) string {
		log := filepath.Join(t.TempDir(), "log")
		c := exec.Command(os.Args[0], "-test.run="+t.Name(), "-zoobreak.seeds=1..3", "-test.testlogfile="+log)
		c.Dir, c.Env = module, append(os.Environ(), "ZOOTEST_READS=1", "ZOOTEST_INPUT="+file)
		output, err := c.CombinedOutput()
		require.NoError(t, err, "%s", output)
		text, err := os.ReadFile(log)
		require.NoError(t, err)
		return string(text)
	}
	require.NoError(t, os.WriteFile(filepath.Join(outside, "setting"), nil, 0o666))
	require.Regexp(t, "^# uncached", logAfterReading(filepath.Join(outside, "setting")))
	log := logAfterReading("go.mod")
	require.Regexp(t, `(?s)^# test log\n.*getenv ZOOTEST_INPUT\n`, log)
	require.Regexp(t, `\nopen \S*go.mod\n`, log)
	require.True(t, strings.Contains(log, "getenv "+variable("withh")+"\n"), "a misspelled variable must outdate a cached pass")
}

func TestASkipInAProgramSkipsButHidesNoFinding(t *testing.T) {
	slowtest.ShortSeeds(t)
	for _, c := range []struct {
		name   string
		passes bool
		says   string
	}{
		{"SkipsInside", true, `(?s)warning: .*no database.*3 runs.*--- SKIP`},
		{"SkipsAndFails", false, `the other client fails`},
		{"SkipsInWorker", false, "neither fail nor skip"},
		{"DropsProperty", false, `no verdict: always "late": tested nothing`},
	} {
		passed, output := victim(t, t.TempDir(), "^"+c.name+"$", "-zoobreak.shrink=0")
		require.Equal(t, c.passes, passed, output)
		require.Regexp(t, c.says, output)
	}
}

func TestAfterChdirPlansStayInThePackage(t *testing.T) {
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "fixtures"), 0o777))
	_, output := victim(t, dir, "^ChangesDir$", "-zoobreak.shrink=0")
	require.Contains(t, output, "it runs in fixtures")
	require.Len(t, files(t, filepath.Join(dir, kept, "*.json")), 1)
	require.Empty(t, files(t, filepath.Join(dir, "fixtures", "*")))
}

func TestPlansAndReportsOutliveATemporaryDirectory(t *testing.T) {
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	_, output := victim(t, dir, "^LeavesPackage$", "-zoobreak.shrink=0")
	require.Len(t, files(t, filepath.Join(dir, kept, "*.json")), 1, output)
	require.Len(t, files(t, filepath.Join(dir, "zoobreak-out", "*", "report.txt")), 1)
}

func TestFlagsReachWorkersAsTyped(t *testing.T) {
	flags, ignore := flag.NewFlagSet("", flag.ContinueOnError), func(string) error { return nil }
	flags.Func("mode", "", ignore)
	flags.Func("test.run", "", ignore)
	flags.BoolFunc("fast", "", ignore)
	flags.Int("n", 0, "")
	typed := []string{"-test.run", "-fast", "-mode=a=b", "-fast", "--mode", "-c", "--", "-rest"}
	require.NoError(t, flags.Parse(typed))
	require.NoError(t, flags.Set("n", "3"))
	require.Equal(t, []string{"-mode=a=b", "-fast=true", "-mode=-c", "-n=3", "--", "-rest"}, forwardedOf(flags, typed))
}
