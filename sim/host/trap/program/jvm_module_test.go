//go:build linux

package program

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/view"
)

// machine is a home with a JDK, a jar in Maven's cache and a module, all installed at one time.
type machine struct {
	class     string // of the jar
	installed int64
	view      view.Config
	rules     ModuleRules
}

func (m machine) archives(t *testing.T) *Archives {
	home := realPath(t.TempDir())
	const jar, library = ".m2/repository/a/a.jar", "jdk/lib/server/libjvm.so"
	writeFiles(t, home, map[string]string{"jdk/bin/java": "", "jdk/release": `JAVA_VERSION="17"`, library: "code", jar: "", "shop/classes/a": ""})
	writeClasses(t, filepath.Join(home, jar), m.class+".class")
	for _, file := range []string{jar, library} {
		require.NoError(t, os.Chtimes(filepath.Join(home, file), time.Time{}, time.Unix(1.7e9+m.installed, 0)))
	}
	m.view.Project, m.view.Home = home+"/shop", home
	p := &Program{Path: home + "/jdk/bin/java", Dir: m.view.Project, WorkDir: m.view.Project, View: view.New(m.view)}
	p.Args = []string{"java", "-cp", home + "/shop/classes:" + filepath.Join(home, jar), libraryMain}
	a := ModuleArchives(p, m.rules)
	require.NotNil(t, a)
	return a
}

func TestAnArchiveIsMadeAgainOnlyIfItsContentWouldDiffer(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	file := func(m machine) string { return m.archives(t).ready[0].file }
	first := file(machine{class: "a/A"})
	assert.Equal(t, first, file(machine{class: "a/A", installed: 100}), "another checkout, with a later download")
	assert.NotEqual(t, first, file(machine{class: "a/B"}), "other content of the same size and time")

	dated := view.Config{DatesCachedJars: true}
	assert.NotEqual(t, file(machine{class: "a/A", view: dated}), file(machine{class: "a/A", view: dated, installed: 100}), "the JVM checks the times that it sees")

	const boot = "org/springframework/boot/SpringApplication"
	whole := ModuleRules{WholeSpring: true}
	assert.Equal(t, first, file(machine{class: "a/A", rules: whole}))
	assert.NotEqual(t, file(machine{class: boot}), file(machine{class: boot, rules: whole}))
}

func TestParallelHuntsMakeAnArchiveOnce(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	var dumps atomic.Int32
	var hunts sync.WaitGroup
	m := machine{class: "a/A"}
	for _, a := range []*Archives{m.archives(t), m.archives(t), m.archives(t)} {
		hunts.Go(func() {
			assert.NoError(t, a.DumpModule(func(*Program, string) ([]byte, error) {
				dumps.Add(1)
				time.Sleep(20 * time.Millisecond) // lets the others arrive
				return []byte("archive"), nil
			}))
		})
	}
	hunts.Wait()
	assert.EqualValues(t, 1, dumps.Load())
}

func TestPruningSparesRecentArchivesUpToALimit(t *testing.T) {
	left := func(age time.Duration) int {
		dir := t.TempDir()
		for i := range 10 {
			name := fmt.Sprint(i, ".jsa")
			writeFiles(t, dir, map[string]string{name: ""})
			require.NoError(t, os.Chtimes(filepath.Join(dir, name), time.Time{}, time.Now().Add(-age)))
		}
		prune(dir, "*.jsa", 2)
		files, err := os.ReadDir(dir)
		require.NoError(t, err)
		return len(files)
	}
	assert.Equal(t, 2, left(24*time.Hour))
	assert.Equal(t, 2*busyCacheFactor, left(markPeriod))
}
