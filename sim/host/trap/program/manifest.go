package program

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// NameManifestJars adds to the class path the jars that a manifest names by an absolute path, as Debian's do. The class loader finds
// those, but the archiver puts the directory of the naming jar before each name, and then leaves their classes out. They come after
// the jars that name them, so classes are searched in the same order as before.
func (p *Program) NameManifestJars() {
	at, jars := p.classPathIndex(), p.leadingJars()
	mayBeMainClass := func(arg string) bool { return !strings.HasPrefix(arg, "-") } // what follows that is not for the JVM
	if at < 0 || p.Args[at-1] == "-jar" || slices.ContainsFunc(p.Args[1:at], mayBeMainClass) {
		return
	}
	entries := filepath.SplitList(p.Args[at])
	var missed []string
	for _, jar := range jars {
		if !strings.Contains(jar, "/") { // no directory is put before its names
			continue
		}
		for _, name := range namedByManifest(p.absolute(jar)) {
			if !slices.Contains(jars, name) && !slices.Contains(missed, name) {
				missed = append(missed, name)
			}
		}
	}
	p.Args[at] = strings.Join(slices.Insert(entries, len(jars), missed...), ":")
}

// jarVersion identifies the content of a jar.
type jarVersion struct {
	file           string
	size, modified int64
}

// manifests has the results of manifestClassPath, which each start of a process needs.
var manifests = struct {
	sync.Mutex
	names map[jarVersion][]string
}{names: map[jarVersion][]string{}}

// namedByManifest returns the existing files that the Class-Path of a jar names by an absolute path.
func namedByManifest(jar string) []string {
	return slices.DeleteFunc(slices.Clone(cachedClassPath(jar)), func(name string) bool { return !isAbsoluteFile(name) })
}

func cachedClassPath(jar string) []string {
	info, err := os.Stat(jar)
	if err != nil || !info.Mode().IsRegular() {
		return nil
	}
	manifests.Lock()
	defer manifests.Unlock()
	version := jarVersion{jar, info.Size(), info.ModTime().UnixNano()}
	names, known := manifests.names[version]
	if !known {
		names = manifestClassPath(jar)
		manifests.names[version] = names
	}
	return names
}

// isAbsoluteFile is false for a name that means something else in a class path than in a manifest, where it is a URL.
func isAbsoluteFile(name string) bool {
	if !filepath.IsAbs(name) || strings.ContainsAny(name, ":%*#?") {
		return false
	}
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// manifestClassPath returns nothing for a jar that cannot be read, which is for the JVM to report.
func manifestClassPath(jar string) (names []string) {
	r, err := zip.OpenReader(jar)
	if err != nil {
		return nil
	}
	defer r.Close()
	manifest, _ := fs.ReadFile(r, "META-INF/MANIFEST.MF")
	// As for the JVM, a line that begins with a blank continues the previous one, the main section ends at an empty line, a line
	// without an end does not count, and the last of two values wins.
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(manifest))
	for line := range strings.Lines(strings.ReplaceAll(text, "\n ", "")) {
		if line == "\n" || !strings.HasSuffix(line, "\n") {
			break
		}
		if name, value, _ := strings.Cut(line, ": "); strings.EqualFold(name, "Class-Path") {
			names = strings.Fields(value)
		}
	}
	return names
}
