package program

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Archive is the class-data archive of a role whose command is java, in a plan that passes the JVM's options in a variable.
// Newer plans have Archives, which explains the rest.
type Archive struct {
	java, classPath, dir string
	file                 string // an empty one says that no archive can be made
	view                 *view.View
}

// ClassList is the file in which a program that was given ListClasses names the classes that it loads.
const ClassList = "zoobreak-classes"

// excludesArchive matches the options with which the JVM would not use the archive, or the user manages sharing.
var excludesArchive = regexp.MustCompile(`^(@|-Xshare|-XX:SharedArchiveFile|-XX:ArchiveClasses|-Xbootclasspath|-javaagent|-p$|-m$|--module|--patch-module|--upgrade-module|--limit-modules|--source)`)

// IsJava reports whether the program is the real machine's JVM itself, not a script around it.
func (p *Program) IsJava() bool { return p.Container == nil && filepath.Base(p.Path) == "java" }

// ArchiveFor returns the archive of a Java program, which need not exist yet, or nil if it can have none.
// Training identifies the run that lists its classes.
func ArchiveFor(p *Program, training string) *Archive {
	java := realPath(p.Path)
	jvm := filepath.Join(filepath.Dir(java), "../lib/server/libjvm.so")
	if _, err := os.Stat(jvm); err != nil || slices.ContainsFunc(p.Args, excludesArchive.MatchString) {
		return nil
	}
	a := &Archive{java: java, dir: p.Dir, view: p.View}
	jars := p.leadingJars()
	a.classPath = strings.Join(jars, ":")
	sum := sha256.New()
	fmt.Fprintf(sum, "%q %q %q %q", training, p.Args, p.Dir, p.variable("JAVA_TOOL_OPTIONS"))
	var all []string
	for _, entry := range append(jars, jvm) { // the JVM checks these too, and ignores an archive that does not match
		files, _ := filepath.Glob(p.absolute(entry))
		all = append(all, files...)
		for _, file := range files {
			if info, err := os.Stat(file); err == nil {
				fmt.Fprintln(sum, file, info.Size(), info.ModTime().UnixNano())
			}
		}
	}
	if p.View != nil {
		describeJars(sum, p.View, all)
	}
	dir, err := archiveDir(p.View != nil)
	if err != nil {
		return nil
	}
	a.file = filepath.Join(dir, fmt.Sprintf("%x.jsa", sum.Sum(nil)[:12]))
	return a
}

// archiveDir returns the directory of archives. A run differs without its archive, so with anyHome there is one even if HOME is
// unset or another user's.
func archiveDir(anyHome bool) (string, error) {
	var caches []string
	if cache, err := os.UserCacheDir(); err == nil {
		caches = append(caches, cache)
	}
	if anyHome && os.Getuid() == 0 {
		caches = append(caches, "/root/.cache")
	}
	for _, cache := range caches {
		dir := filepath.Join(cache, "zoobreak", "java")
		if os.MkdirAll(dir, 0o777) == nil && (!anyHome || isOwn(dir)) {
			return dir, nil
		}
	}
	// An archive is code, so a shared directory will do only if nobody else can have written to it.
	dir := filepath.Join(os.TempDir(), fmt.Sprint("zoobreak-java-", os.Getuid()))
	os.Mkdir(dir, 0o700) // it may exist
	// Only its owner may change its mode.
	if info, err := os.Lstat(dir); err != nil || !info.IsDir() || info.Mode().Perm() != 0o700 || os.Getuid() == 0 || os.Chmod(dir, 0o700) != nil {
		return "", errors.New("there is no cache directory")
	}
	return dir, nil
}

// isOwn reports whether this user may set the times of a file, as only its owner and root may.
func isOwn(name string) bool { return os.Chtimes(name, time.Now(), time.Time{}) == nil }

func (p *Program) absolute(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(p.Dir, name)
}

func (p *Program) variable(name string) string {
	for _, entry := range p.Env {
		if value, ok := strings.CutPrefix(entry, name+"="); ok {
			return value
		}
	}
	return ""
}

// classPathIndex returns the index of the argument that is the class path, or -1.
func (p *Program) classPathIndex() int {
	for i := 1; i+1 < len(p.Args); i++ {
		if slices.Contains([]string{"-cp", "-classpath", "--class-path", "-jar"}, p.Args[i]) {
			return i + 1
		}
	}
	return -1
}

func (p *Program) classPath() string {
	if at := p.classPathIndex(); at >= 0 {
		return p.Args[at]
	}
	return p.variable("CLASSPATH")
}

// leadingJars returns the class path up to its first directory, which is the part that can be archived.
func (p *Program) leadingJars() (jars []string) {
	for _, entry := range filepath.SplitList(p.classPath()) {
		if info, err := os.Stat(p.absolute(entry)); err == nil && info.IsDir() || !filepath.IsAbs(entry) && p.WorkDir != p.Dir {
			break
		}
		jars = append(jars, entry)
	}
	return jars
}

// Exists reports whether the archive has been made, or cannot be.
func (a *Archive) Exists() bool { return markUsed(a.file) }

// markPeriod is how far the time of an archive may lag behind its last use.
const markPeriod = time.Hour

// markUsed keeps an archive from being pruned, and reports whether it exists.
func markUsed(file string) bool {
	info, err := os.Stat(file)
	// The time says when it was last used, to the hour: programs see it, so each change costs the snapshots that have read it.
	if now := time.Now(); err == nil && now.Sub(info.ModTime()) > markPeriod {
		err = os.Chtimes(file, now, now)
	}
	return err == nil
}

// ListClasses makes the program write ClassList into its TempDir.
func (p *Program) ListClasses() {
	p.Args = slices.Insert(p.Args, 1, "-XX:DumpLoadedClassList="+TempDir+"/"+ClassList)
}

// quiet keeps the JVM from printing why it leaves a class out, or why it ignores the archive.
const quiet = "-Xlog:cds*=off,class+path=off"

// Use makes the program use the archive.
func (p *Program) Use(a *Archive) {
	if info, err := os.Stat(a.file); err != nil || info.Size() == 0 {
		return
	}
	name := a.file
	if a.IsSimulated() {
		name, p.Archive = ArchivePath, realPath(a.file)
	} else if strings.HasPrefix(a.file, TempDir+"/") {
		p.Exposed = append(p.Exposed, a.file)
	}
	p.Args = slices.Insert(p.Args, 1, "-XX:SharedArchiveFile="+name, quiet)
}

// MapArchivesInPlace keeps the JVM from moving its archives to a random address. That rewrites nearly all their pages, which
// each start, each copy of a snapshot and each exit then pays for.
func (p *Program) MapArchivesInPlace() {
	p.addDiagnosticOptions("-XX:ArchiveRelocationMode=0")
}

// MakeJVMLean spares the JVM work that no program sees. Its interpreter touches each shadow page of the stack on every call,
// and 10 is the fewest that it accepts. Its own threads wake several times a second, to free idle monitors and inline caches.
// Freeing monitors once a minute stays on, because the JVM prints a warning to the program's output otherwise.
func (p *Program) MakeJVMLean() {
	p.NameManifestJars()
	p.addDiagnosticOptions(leanOptions...)
}

// CompileLater makes the JVM compile a method after five times as many calls, and a loop after as many turns as before. It is for
// clients, which compute little: each copy of a snapshot would compile the same small methods again, and end before that has paid.
func (p *Program) CompileLater() {
	if p.variable("JAVA_TOOL_OPTIONS") == fixed["JAVA_TOOL_OPTIONS"] { // arguments would override the user's own thresholds there
		p.Args = slices.Insert(p.Args, 1, "-XX:CompileThresholdScaling=150", "-XX:Tier3BackEdgeThreshold=12000")
	}
}

// addDiagnosticOptions puts options before the user's, which therefore win. Older JVMs lack some, so they must be ignoring unknown ones.
func (p *Program) addDiagnosticOptions(options ...string) {
	if strings.Contains(p.variable("JAVA_TOOL_OPTIONS"), "-XX:+IgnoreUnrecognizedVMOptions") {
		p.Args = slices.Concat(p.Args[:1], []string{"-XX:+UnlockDiagnosticVMOptions"}, options, p.Args[1:])
	}
}

// Make makes the archive from the class lists of several processes. It runs the JDK's own tool, which executes no class of the program.
func (a *Archive) Make(lists [][]byte) error {
	work, err := os.MkdirTemp(filepath.Dir(a.file), "dump")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	list, made := filepath.Join(work, "classes"), filepath.Join(work, "archive")
	if err := os.WriteFile(list, mergeClassLists(lists), 0o666); err != nil {
		return err
	}
	dump := exec.Command(a.java, "-Xshare:dump", "-XX:+UseSerialGC", "-Xmx1g", "-XX:-UsePerfData", quiet,
		"-XX:SharedClassListFile="+list, "-XX:SharedArchiveFile="+made, "-XX:ErrorFile="+filepath.Join(work, "error"))
	if dump.Dir, dump.Env = a.dir, []string{}; a.classPath != "" {
		dump.Args = append(dump.Args, "-cp", a.classPath)
	}
	if err := lifeline.Run(dump); err != nil { // the cause, such as a full disk, may pass, so the failure is not cached
		return err
	}
	pruneArchives(filepath.Dir(a.file))
	// Of two workers the first wins, so that all runs use one archive.
	if err := os.Link(made, a.file); err != nil && !errors.Is(err, os.ErrExist) {
		return os.Rename(made, a.file) // the file system has no hard links
	}
	return nil
}

// mergeClassLists drops the ids, which each process gives differently, and the classes of custom loaders, which need them.
func mergeClassLists(lists [][]byte) (merged []byte) {
	seen := map[string]bool{}
	for _, list := range lists {
		for line := range strings.Lines(string(list)) {
			entry, _, _ := strings.Cut(strings.TrimSpace(line), " id: ")
			if strings.HasSuffix(line, "\n") && !seen[entry] && !strings.Contains(line, " source: ") {
				seen[entry], merged = true, append(merged, entry+"\n"...)
			}
		}
	}
	return merged
}

// These bound the cache. An archive has some tens of megabytes, and an index is small.
const keptArchives, keptIndexes = 24, 256

// busyCacheFactor raises those bounds for recent files. Otherwise a build with many modules, or hunts that share a cache, would
// remove each archive just before its next use.
const busyCacheFactor = 4

func pruneArchives(dir string) {
	prune(dir, "*.jsa", keptArchives)
	prune(dir, "*.json", keptIndexes)
	prune(dir, "*.name", keptIndexes)
	prune(dir, "*"+settingsSuffix, keptIndexes)
}

// prune removes the files that have been unused for longest.
func prune(dir, pattern string, kept int) {
	files, _ := filepath.Glob(filepath.Join(dir, pattern))
	used := func(file string) time.Time {
		if info, err := os.Stat(file); err == nil {
			return info.ModTime()
		}
		return time.Time{}
	}
	sorting.Func(files, func(a, b string) int { return used(b).Compare(used(a)) })
	for i, file := range files {
		mayBeInUse := time.Since(used(file)) < 2*markPeriod
		if i < kept || mayBeInUse && i < busyCacheFactor*kept {
			continue
		}
		os.Remove(file)
		os.Remove(file + lockSuffix)
		os.Remove(file + failureSuffix)
		os.Remove(file + subroutinesSuffix)
	}
}
