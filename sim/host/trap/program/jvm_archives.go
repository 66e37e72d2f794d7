package program

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Archives are the class-data archives of the JVMs that the processes of one role start. An archive has classes, parsed and
// verified, which the JVM maps instead of loading them. That halves the cost of a start.
//
// Only a run shows which JVMs a script starts, so a training run writes an index of them. An archive changes what a seed does.
// So all are made before the first run, and their names cover everything that their content depends on.
//
// Commands whose training runs load the same classes share one archive. So do the tests of a module: see ModuleArchives.
type Archives struct {
	program *Program
	dir     string // the cache
	key     string // identifies the role's command and the training run
	index   archiveIndex
	// ready has the archive of each JVM of the index. It is nil in the training run.
	ready []archive
	// lists has the names of the files in which the JVMs of the training run list their classes, by their place in the index.
	lists map[int][]string
	// module is the JVM of ModuleArchives, or nil.
	module *JVM
	// selectsSpring says that its archive has only the usual classes of Spring Boot.
	selectsSpring bool

	// NeverRelocated is the rule UnrelocatedArchives.
	NeverRelocated bool
}

type archiveIndex struct {
	JVMs []indexedJVM `json:"jvms"`
	// Scripts has sums of the real files that may have decided how the JVMs were started.
	Scripts map[string]uint32 `json:"scripts,omitempty"`
}

// indexedJVM stands for the JVMs that can use one archive.
type indexedJVM struct {
	Java string `json:"java"`
	// Extensible says that the class path is an argument, to which jars can be added.
	Extensible bool `json:"extensible,omitempty"`
	classPath
}

// archive is one for the jars as they are now.
type archive struct {
	archivable
	// inputs identifies the JDK and the jars.
	inputs string
	// pointer is a file with the name of the archive that the command has for those.
	pointer string
	file    string // empty until it is known
	// extended is the class path with the jars that only manifests name, or "" if there are none.
	extended string
}

// maxArchives is for how many JVMs of a role there are archives. A script starts its tools first, so the last ones count.
const maxArchives = 3

// ArchivesFor returns the archives of a role's program, which need not exist yet, or nil if it can have none.
// Training identifies the run that lists their classes.
func ArchivesFor(p *Program, training string) *Archives {
	dir, err := archiveDir(true)
	if err != nil || p.View == nil {
		return nil
	}
	shown := p.Simulated()
	// A saved plan masks the directories of PATH that its run did not use, and must still find the archives of that run.
	if i := slices.Index(shown.Env, "PATH="+p.View.SearchPath()); i >= 0 {
		shown.Env[i] = fmt.Sprint(len(shown.Env[i]), os.Getenv("PATH"))
	}
	key := fmt.Sprintf("%q %q %q %q %q %q %q %q", training, shown.Args, shown.Env, shown.WorkDir, p.Files, p.Dir, realPath(p.Path), javaInPath())
	a := &Archives{program: p, dir: dir, key: shortSum(key)}
	a.load()
	return a
}

func shortSum(text string) string {
	sum := sha256.Sum256([]byte(text))
	return fmt.Sprintf("%x", sum[:12])
}

func (a *Archives) indexFile() string { return filepath.Join(a.dir, a.key+".json") }

// load finds the archives of the index, unless it is outdated or one is missing.
func (a *Archives) load() {
	var index archiveIndex
	content, err := os.ReadFile(a.indexFile())
	if err != nil || json.Unmarshal(content, &index) != nil {
		return
	}
	for file, sum := range index.Scripts {
		if a.program.View.Sum(file) != sum {
			return
		}
	}
	ready := []archive{}
	for _, jvm := range index.JVMs {
		found := a.archiveOf(jvm, index.Scripts)
		if !markUsed(found.pointer) || !markUsed(found.file) {
			return
		}
		ready = append(ready, found)
	}
	a.index, a.ready = index, ready
}

// Exist reports whether the archives have been made, or cannot be.
func (a *Archives) Exist() bool { return a.ready != nil }

// Train makes the JVMs list their classes, until Dump is called.
func (a *Archives) Train() { a.index, a.ready, a.lists = archiveIndex{}, nil, map[int][]string{} }

func (a *Archives) archiveOf(jvm indexedJVM, scripts map[string]uint32) (found archive) {
	v := a.program.View
	found.archivable = jvm.archivable(v.Real)
	if missed := found.unnamedJars(); len(missed) > 0 && jvm.Extensible {
		found.extended = strings.Join(slices.Insert(slices.Clone(jvm.Entries), len(found.entries), missed...), ":")
		found.entries = slices.Concat(found.entries, missed)
	}
	var identity strings.Builder
	fmt.Fprintf(&identity, "%q %q %q %q\n", jvm.Java, jvm.WorkDir, found.entries, found.directories)
	describeJars(&identity, v, found.jars)
	if library := v.Real(path.Join(jvm.Java, "../../lib/server/libjvm.so")); a.module != nil {
		fmt.Fprintln(&identity, v.Sum(library)) // these versions check no time of their own files
	} else {
		describeJars(&identity, v, []string{library})
	}
	found.inputs = identity.String()
	found.pointer = filepath.Join(a.dir, shortSum(fmt.Sprint(a.key, scripts, found.inputs))+".name")
	if name, err := os.ReadFile(found.pointer); err == nil && filepath.Ext(string(name)) == ".jsa" {
		found.file = filepath.Join(a.dir, filepath.Base(string(name)))
	}
	return found
}

// sharing is what a JVM needs to use an archive, or to list its classes.
type sharing struct {
	options   []string
	classPath string // replaces the user's, if it is not empty
	unlisted  []string
	relocated bool // the JVM must move the archive, which makes it writable
}

func indexedOf(j *JVM, isDirectory func(string) bool) indexedJVM {
	c := parseCommandLine(j.Args)
	return indexedJVM{Java: j.Path, Extensible: c.classPathAt > 0 && !c.runsJar, classPath: classPathOf(j, isDirectory)}
}

func (a *Archives) share(j *JVM) sharing {
	jvm := indexedOf(j, j.Host.IsDirectory)
	i := slices.IndexFunc(a.index.JVMs, jvm.equal)
	if a.lists != nil {
		if i < 0 {
			i, a.index.JVMs = len(a.index.JVMs), append(a.index.JVMs, jvm)
		}
		list := fmt.Sprint(ClassList, "-", i, "-", len(a.lists[i]))
		a.lists[i] = append(a.lists[i], list)
		return sharing{options: []string{"-XX:DumpLoadedClassList=" + path.Join(TempDir, list)}}
	}
	if i < 0 || !hasContent(a.ready[i].file) {
		return sharing{}
	}
	found := a.ready[i]
	if len(found.directories) > 0 && j.Host.HasWrittenClasses() { // one of those may hide a class of the archive
		return sharing{}
	}
	if j.Host.MayHaveReplaced(jvm.pathsOf(found.entries)) { // the JVM compares only the sizes of jars, and their times in seconds
		return sharing{}
	}
	return sharing{[]string{"-XX:SharedArchiveFile=" + lentArchive(i), quiet}, found.extended, found.directories, !a.NeverRelocated && writesToArchive(j, found)}
}

func (j indexedJVM) equal(other indexedJVM) bool {
	isSameStart := j.Java == other.Java && j.WorkDir == other.WorkDir && j.Extensible == other.Extensible
	return isSameStart && slices.Equal(j.Entries, other.Entries) && slices.Equal(j.Directories, other.Directories)
}

func hasContent(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Size() > 0
}

func lentArchive(i int) string { return fmt.Sprint(view.Root, "/classes", i+1, ".jsa") }

// Lend passes the path at which hosts see each archive, and its real file. The receiver may be nil.
func (a *Archives) Lend(lend func(name, file string)) {
	for i := 0; a != nil && i < len(a.ready); i++ {
		if hasContent(a.ready[i].file) {
			lend(lentArchive(i), realPath(a.ready[i].file))
		}
	}
}

// Failures returns why archives could not be made.
func (a *Archives) Failures() (reasons []string) {
	for _, found := range a.ready {
		if reason, err := os.ReadFile(found.file + failureSuffix); err == nil && !hasContent(found.file) {
			reasons = append(reasons, string(reason))
		}
	}
	return reasons
}

// ListNames returns the files in TempDir into which the JVMs of the training run have listed their classes.
func (a *Archives) ListNames() []string {
	return slices.Concat(slices.SortedFunc(maps.Values(a.lists), slices.Compare)...)
}
