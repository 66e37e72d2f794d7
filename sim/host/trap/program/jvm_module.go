package program

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/classlist"
)

// firstRecorded is the oldest version of Java for which package classlist has recordings.
const firstRecorded = 17

// ModuleRules are those of package engine that decide about the archive of a module.
type ModuleRules struct{ OnlySmall, WholeSpring bool }

// ModuleArchives returns the one archive that a JUnit test shares with all others of its JDK and class path. It needs no training
// run, and need not exist yet. The result is nil for any other program, for an older JDK, and for jars with too many classes.
func ModuleArchives(p *Program, rules ModuleRules) *Archives {
	if p.View == nil || p.Container != nil || !p.IsJava() || !runsJUnit(p.Args) {
		return nil
	}
	j := &JVM{Program: *p.Simulated()}
	j.Path = p.View.Simulated(realPath(p.Path))
	dir, err := archiveDir(true)
	if err != nil || !j.canShare() || j.version() < firstRecorded {
		return nil
	}
	jvm := indexedOf(j, func(name string) bool {
		info, err := os.Stat(p.View.Real(name))
		return err == nil && info.IsDir()
	})
	a := &Archives{program: p, dir: dir, index: archiveIndex{JVMs: []indexedJVM{jvm}}, module: j}
	found := a.archiveOf(jvm, nil)
	if n := wholeClasses(found.jars); n > classlist.MaxWhole || rules.OnlySmall && n > classlist.SmallWhole {
		return nil
	}
	a.selectsSpring = !rules.WholeSpring && slices.ContainsFunc(withManifestJars(found.jars), isSpringBoot)
	found.file = filepath.Join(dir, shortSum(fmt.Sprintln("module", a.selectsSpring)+found.inputs)+".jsa")
	a.ready = []archive{found}
	return a
}

// runsJUnit reports whether the main class is a launcher of JUnit, or that of zoobreak's library.
func runsJUnit(args []string) bool {
	c := parseCommandLine(args)
	return !c.runsJar && (strings.HasPrefix(c.main, "org.junit.") || c.main == libraryMain)
}

func isSpringBoot(jar string) bool {
	return slices.Contains(classesOf(jar)["org/springframework/boot"], "SpringApplication.class")
}

func wholeClasses(jars []string) (count int) {
	for _, jar := range withManifestJars(jars) {
		for folder, classes := range classesOf(jar) {
			if classlist.IsWhole(folder) {
				count += len(classes)
			}
		}
	}
	return count
}

// LacksModule reports whether the archive of ModuleArchives is still to be made.
func (a *Archives) LacksModule() bool { return !markUsed(a.ready[0].file) }

// DumpModule makes that archive.
func (a *Archives) DumpModule(run Dumper) error {
	own, _ := os.ReadFile(a.module.inHome("lib/classlist")) // a trimmed JDK starts more slowly without it
	listOf := classlist.Of
	if a.selectsSpring {
		listOf = classlist.OfSpringBoot
	}
	classes := listOf(classlist.JDK{Version: a.module.version(), Own: own}, withManifestJars(a.ready[0].jars))
	defer pruneArchives(a.dir)
	return a.dump(a.index.JVMs[0], a.ready[0], classes, run)
}
