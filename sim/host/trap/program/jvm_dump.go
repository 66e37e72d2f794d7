package program

import (
	"encoding/json"
	"errors"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/filelock"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Dumper runs a program on a simulated host of its own. It returns the content of a file that the program has written into its
// TempDir, or an error with the program's last output.
type Dumper func(p *Program, result string) ([]byte, error)

// failureSuffix ends the name of the file that says why an archive is empty.
const failureSuffix = ".failed"

// lockSuffix ends the name of the file that a process locks while it makes an archive.
const lockSuffix = ".lock"

// Dump ends the training, and makes the archives and their index. Lists has the content of the files that ListNames returned.
// An archive records the paths and the times of its jars, so it is dumped in the simulation. That executes no class of the program.
func (a *Archives) Dump(lists map[string][]byte, run Dumper) error {
	trained, names := a.index.JVMs, a.lists
	first := max(0, len(trained)-maxArchives)
	a.index, a.lists = archiveIndex{JVMs: trained[first:], Scripts: a.scripts()}, nil
	var ready []archive
	for i, jvm := range a.index.JVMs {
		var classes [][]byte
		for _, name := range names[first+i] {
			classes = append(classes, lists[name])
		}
		found, err := a.provide(jvm, mergeClassLists(classes), run)
		if err != nil {
			return err
		}
		ready = append(ready, found)
	}
	a.ready = ready
	pruneArchives(a.dir)
	index, err := json.Marshal(a.index)
	if err != nil {
		return err
	}
	return replaceFile(a.indexFile(), index)
}

// provide returns the archive that the command has for a JVM, or else the one of these classes.
func (a *Archives) provide(jvm indexedJVM, classes []byte, run Dumper) (archive, error) {
	found := a.archiveOf(jvm, a.index.Scripts)
	if markUsed(found.file) {
		return found, nil
	}
	name := shortSum(found.inputs+string(classes)) + ".jsa"
	found.file = filepath.Join(a.dir, name)
	if err := a.dump(jvm, found, classes, run); err != nil {
		return found, err
	}
	return found, replaceFile(found.pointer, []byte(name))
}

func replaceFile(name string, content []byte) error {
	if err := os.Remove(name); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return writeOnce(name, content)
}

// dump makes one archive, unless it exists. If the JVM fails, the archive is empty.
func (a *Archives) dump(jvm indexedJVM, found archive, classes []byte, run Dumper) error {
	const list, result = view.Root + "/classes", "classes.jsa"
	if unlock, err := filelock.Lock(found.file + lockSuffix); err == nil { // without it, parallel hunts only repeat the work
		defer unlock()
	}
	if markUsed(found.file) {
		return nil
	}
	if len(classes) == 0 { // the JVM has not started
		return writeOnce(found.file, nil)
	}
	v := a.program.View
	p := &Program{Path: v.Real(jvm.Java), Dir: a.program.Dir, WorkDir: jvm.WorkDir, View: v, Unlisted: found.directories, IsDump: true}
	p.Inputs = []File{{Name: list, Content: string(classes)}}
	for _, dir := range found.directories {
		if !ownfiles.Exists(v.Real(dir)) { // the run has made it
			p.Inputs = append(p.Inputs, File{Name: path.Join(dir, ".keep")})
		}
	}
	p.Args = []string{jvm.Java, "-Xshare:dump", "-XX:+UseSerialGC", "-Xmx2g", "-XX:-UsePerfData", "-Xlog:cds*=error,class+path=off",
		"-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + path.Join(TempDir, result)}
	if len(found.entries) > 0 {
		p.Args = append(p.Args, "-cp", strings.Join(found.entries, ":"))
	}
	p.Exposed = slices.Concat(a.program.Exposed, exposed(p.Args, p.Dir))
	content, failure := run(p, result)
	if failure != nil {
		if err := writeOnce(found.file+failureSuffix, []byte(failure.Error())); err != nil {
			return err
		}
	}
	return writeOnce(found.file, content)
}

// scripts sums what the training run has read besides Java's code, and the folders in which a script may have searched for jars.
// An edit of any of that can change a class path. The command of a JVM itself says all.
func (a *Archives) scripts() map[string]uint32 {
	v, files := a.program.View, map[string]bool{}
	if a.program.IsJava() {
		return nil
	}
	for _, file := range v.SeenFiles() {
		switch filepath.Ext(file) {
		case ".class", ".jsa":
		case ".jar":
			if a.program.mayHaveSearchedFor(file) {
				files[filepath.Dir(file)] = true
			}
		default:
			files[file] = true
		}
	}
	sums := map[string]uint32{}
	for _, file := range sorting.Keys(files) {
		if files[file] {
			sums[file] = v.Sum(file)
		}
	}
	return sums
}

// mayHaveSearchedFor is false for a jar that the program is given by name. Its folder is often in a build tool's cache, whose
// other files come and go. The program's own directory is left out for the same reason.
func (p *Program) mayHaveSearchedFor(jar string) bool {
	names := func(text string) bool { return strings.Contains(text, jar) }
	return filepath.Dir(jar) != p.Dir && !slices.ContainsFunc(p.Args, names) && !slices.ContainsFunc(p.Env, names)
}
