package program

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// An image starts its JVM from a script, so the command line is known only when that executes it. The JVM gets its options at
// that moment. The archive is for the last JVM that the role started in the training run, which is the server after its tools.
// It records the paths of the jars, so it is dumped inside the simulation.

// ScratchDir is the directory in memory in which a container's JVM writes its ClassList, and dumps an archive.
const ScratchDir = "/dev/shm"

// leanOptions are those of MakeJVMLean.
var leanOptions = []string{abi.FewestShadowPages, "-XX:GuaranteedSafepointInterval=0", "-XX:AsyncDeflationInterval=0"}

// ImageArchive is the Archive of a role that has a container.
type ImageArchive struct {
	Archive
	trained *Program // that last JVM, or nil
}

// MayStartJava reports whether the program's container has a JVM.
func (p *Program) MayStartJava() bool {
	return p.Container != nil && (path.Base(p.Path) == "java" || p.lookInContainer("java") != "" || p.variable("JAVA_HOME") != "")
}

// ImageArchiveFor is ArchiveFor for such a program.
func ImageArchiveFor(p *Program, training string) *ImageArchive {
	if p.View != nil && !p.View.IsUniform() { // the archive has the shifted times of the jars
		training += p.View.Era()
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q %q", training, p.Args, p.Env, p.WorkDir, p.Files))
	return &ImageArchive{Archive: Archive{file: filepath.Join(p.Container.Image.Dir, "java", fmt.Sprintf("%x.jsa", sum[:12]))}}
}

// subjectFile has the subject of the archive. A JVM with another would lose the JDK's own archive too.
func (a *ImageArchive) subjectFile() string { return a.file + ".subject" }

// subject returns what an archive of a JVM in a container is valid for, or "" if it can have none.
func (p *Program) subject() string {
	if !ownfiles.Exists(p.resolve(path.Join(p.Path, "../../lib/server/libjvm.so"))) || slices.ContainsFunc(p.Args, excludesArchive.MatchString) {
		return ""
	}
	return p.Path + "\n" + p.jarsOfImage()
}

// jarsOfImage is leadingJars, up to the first that may change without the image.
func (p *Program) jarsOfImage() string {
	var jars []string
	for _, entry := range filepath.SplitList(p.classPath()) {
		file, isBound := p.Container.Find(p.inWorkDir(entry))
		if info, err := os.Stat(file); isBound || err == nil && info.IsDir() {
			break
		}
		jars = append(jars, entry)
	}
	return strings.Join(jars, ":")
}

// FormerJVMOptions returns what a JVM in the program's container gets in a plan that passes the other options in a variable.
func (p *Program) FormerJVMOptions(jvm *Program) []string {
	if slices.Contains(jvm.Args, quiet) { // the launcher executes itself again
		return nil
	}
	return slices.Concat([]string{"-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions", quiet}, leanOptions, p.JVMOptions(jvm))
}

// Train makes the JVMs of a program list their classes.
func (a *ImageArchive) Train(p *Program) {
	p.JVMOptions = func(jvm *Program) []string {
		if jvm.subject() == "" {
			return nil
		}
		a.trained = jvm
		return []string{"-XX:DumpLoadedClassList=" + path.Join(ScratchDir, ClassList)}
	}
}

// Apply makes the JVMs of a program use the archive, if it is for them.
// InPlace adds the option that newer plans give to every JVM.
func (a *ImageArchive) Apply(p *Program, inPlace bool) {
	var options []string
	subject, _ := os.ReadFile(a.subjectFile()) // without it no JVM gets the archive
	if info, err := os.Stat(a.file); err == nil && info.Size() > 0 && len(subject) > 0 {
		if inPlace {
			options = append(options, "-XX:ArchiveRelocationMode=0")
		}
		options = append(options, "-XX:SharedArchiveFile="+p.lend(a.file, "classes.jsa"))
	}
	p.JVMOptions = func(jvm *Program) []string {
		if jvm.subject() != string(subject) {
			return nil
		}
		return options
	}
}

// Dump is Make. Run runs a program on a simulated host, and returns the content of a file in its ScratchDir, or nil if it fails.
func (a *ImageArchive) Dump(lists [][]byte, run func(p *Program, result string) []byte) error {
	var subject string
	var content []byte
	if a.trained != nil {
		const list, result = lentDir + "/classes", "classes.jsa"
		dump := *a.trained
		dump.Env, dump.Files, dump.Container = nil, []File{{list, string(mergeClassLists(lists))}}, dump.Container.ForCommands()
		dump.Args = []string{dump.Path, "-Xshare:dump", "-XX:+UseSerialGC", "-Xmx1g", "-XX:-UsePerfData", quiet,
			"-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + path.Join(ScratchDir, result), "-cp", a.trained.jarsOfImage()}
		subject, content = a.trained.subject(), run(&dump, result)
	}
	if err := os.MkdirAll(filepath.Dir(a.file), 0o755); err != nil {
		return err
	}
	pruneArchives(filepath.Dir(a.file))
	return errors.Join(writeOnce(a.subjectFile(), []byte(subject)), writeOnce(a.file, content))
}

// writeOnce makes a file atomically. Of two workers the first wins.
func writeOnce(name string, content []byte) error {
	f, err := os.CreateTemp(filepath.Dir(name), ".partial")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(content)
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := os.Link(f.Name(), name); !errors.Is(err, os.ErrExist) {
		return err
	}
	return nil
}
