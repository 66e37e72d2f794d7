package program

import (
	"archive/zip"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// An archive holds the classes of jars, and the JVM takes a class from it without a search of the class path. So it refuses an
// archive if a directory with any content comes before those jars, as the build's own classes do. We make sure that no such
// directory has a class of the jars, and then keep the JVM from listing it. The class path, and the order of lookup, stay the user's.

// classPath is the class path of a JVM.
type classPath struct {
	WorkDir     string   `json:"work_dir"`
	Entries     []string `json:"entries"`
	Directories []string `json:"directories,omitempty"` // those of the entries that its host has as directories
}

// classPathOf reads the class path of a JVM. An empty entry means the working directory.
func classPathOf(j *JVM, isDirectory func(string) bool) classPath {
	c := classPath{WorkDir: j.WorkDir, Entries: filepath.SplitList(j.userClassPath())}
	for _, entry := range c.Entries {
		if isDirectory(c.absolute(entry)) {
			c.Directories = append(c.Directories, entry)
		}
	}
	return c
}

func (c classPath) absolute(entry string) string {
	if path.IsAbs(entry) {
		return path.Clean(entry)
	}
	return path.Join(c.WorkDir, entry)
}

// pathsOf returns the absolute paths of some entries. That of a wildcard is its directory.
func (c classPath) pathsOf(entries []string) (all []string) {
	for _, entry := range entries {
		all = append(all, c.absolute(strings.TrimSuffix(entry, "*")))
	}
	return all
}

// archivable is the beginning of a class path that an archive can cover.
type archivable struct {
	entries     []string // the last is a jar, or a wildcard
	directories []string // those among them, absolute
	jars        []string // their real files
}

// archivable ends before the first jar of which an earlier directory has a class, and at an entry that the real machine lacks but
// a run may make. Real translates a path of the host.
func (c classPath) archivable(real func(string) string) (longest archivable) {
	var a archivable
	for _, entry := range c.Entries {
		a.entries = append(a.entries, entry)
		if slices.Contains(c.Directories, entry) {
			a.directories = append(a.directories, c.absolute(entry))
			continue
		}
		jars := jarsAt(real(c.absolute(entry)))
		isShadowed := func(jar string) bool {
			return slices.ContainsFunc(a.directories, func(dir string) bool { return sharesClass(real(dir), jar) })
		}
		if len(a.directories) > 0 && slices.ContainsFunc(withManifestJars(jars), isShadowed) {
			break
		}
		if len(jars) > 0 {
			a.jars = append(a.jars, jars...)
			longest = a
		}
	}
	return longest
}

// jarsAt returns the files that an entry of a class path stands for.
func jarsAt(entry string) (jars []string) {
	if path.Base(entry) != "*" {
		if info, err := os.Stat(entry); err == nil && info.Mode().IsRegular() {
			return []string{entry}
		}
		return nil
	}
	entries, _ := os.ReadDir(path.Dir(entry)) // the launcher finds none either
	for _, e := range entries {
		if ext := path.Ext(e.Name()); ext == ".jar" || ext == ".JAR" {
			jars = append(jars, path.Join(path.Dir(entry), e.Name()))
		}
	}
	return jars
}

// withManifestJars adds to jars all that their manifests name, and so on. Those need not exist.
func withManifestJars(jars []string) []string {
	jars = slices.Clone(jars)
	for i := 0; i < len(jars); i++ {
		for _, name := range cachedClassPath(jars[i]) {
			u, err := url.Parse(name)
			if err != nil {
				continue
			}
			if !filepath.IsAbs(u.Path) {
				u.Path = filepath.Join(filepath.Dir(jars[i]), u.Path)
			}
			if !slices.Contains(jars, u.Path) {
				jars = append(jars, u.Path)
			}
		}
	}
	return jars
}

// unnamedJars returns the jars that the manifests of these name by an absolute path, and that are not among them: see NameManifestJars.
func (a archivable) unnamedJars() (missed []string) {
	for _, jar := range a.jars {
		for _, name := range namedByManifest(jar) {
			if !slices.Contains(a.jars, name) && !slices.Contains(missed, name) {
				missed = append(missed, name)
			}
		}
	}
	return missed
}

// sharesClass reports whether a real directory has a class that a jar has too. It reads only the folders that are packages of the jar.
func sharesClass(dir, jar string) bool {
	if dir == "" {
		return false
	}
	present := map[string]bool{".": true}
	var has func(folder string) bool
	has = func(folder string) bool {
		if _, known := present[folder]; !known {
			present[folder] = has(path.Dir(folder)) && ownfiles.Exists(path.Join(dir, folder))
		}
		return present[folder]
	}
	for folder, classes := range classesOf(jar) {
		inDir := func(class string) bool { return ownfiles.Exists(path.Join(dir, folder, class)) }
		if has(folder) && slices.ContainsFunc(classes, inDir) {
			return true
		}
	}
	return false
}

// jarClasses has the results of classesOf, which each run needs.
var jarClasses = struct {
	sync.Mutex
	of map[jarVersion]map[string][]string
}{of: map[jarVersion]map[string][]string{}}

var versionedFolder = regexp.MustCompile(`^META-INF/versions/\d+/`)

// classesOf returns the names of a jar's class files, by folder. It has none for a jar that cannot be read.
func classesOf(jar string) map[string][]string {
	info, err := os.Stat(jar)
	if err != nil {
		return nil
	}
	jarClasses.Lock()
	defer jarClasses.Unlock()
	version := jarVersion{jar, info.Size(), info.ModTime().UnixNano()}
	if classes, known := jarClasses.of[version]; known {
		return classes
	}
	r, err := zip.OpenReader(jar)
	if err != nil {
		return nil
	}
	defer r.Close()
	classes := map[string][]string{}
	for _, f := range r.File {
		name := versionedFolder.ReplaceAllLiteralString(f.Name, "")
		if strings.HasSuffix(name, ".class") && name != "module-info.class" && filepath.IsLocal(name) {
			classes[path.Dir(name)] = append(classes[path.Dir(name)], path.Base(name))
		}
	}
	jarClasses.of[version] = classes
	return classes
}
