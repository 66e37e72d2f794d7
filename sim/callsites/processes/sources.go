package processes

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

// sources finds the user's source files on the real machine.
type sources struct {
	workDir string
	roots   []string
	byName  map[string][]string // the files in the languages of the JVM below the roots; nil until it is needed
	found   map[string]string   // by the File of a frame
}

var (
	gradleSettings = []string{"settings.gradle", "settings.gradle.kts"}
	buildFiles     = append([]string{"pom.xml", "build.gradle", "build.gradle.kts", "build.sbt"}, gradleSettings...)
)

// addDirectory adds the project of a directory, and that of the working directory.
func (s *sources) addDirectory(dir string) {
	s.workDir, _ = os.Getwd() // without one, paths stay absolute
	for _, root := range []string{projectRoot(s.workDir), projectRoot(dir)} {
		if filepath.IsAbs(root) && filepath.Dir(root) != root && !s.has(root) {
			s.roots, s.byName = append(s.roots, root), nil
		}
	}
}

// projectRoot returns the top directory of the build that a directory belongs to.
func projectRoot(dir string) string {
	root := dir
	for ; filepath.Dir(dir) != dir; dir = filepath.Dir(dir) {
		if above := filepath.Dir(dir); dir == root && hasAny(above, buildFiles) || includesModule(above, root) {
			root = above
		}
	}
	return root
}

// includesModule reports whether the build in a directory has a module further below. Folders that only group modules have no build file.
func includesModule(dir, module string) bool {
	if hasAny(dir, gradleSettings) { // Gradle takes the nearest, which may compute the names of its modules
		return !hasAny(module, gradleSettings)
	}
	for _, name := range []string{"pom.xml", "build.sbt"} {
		text, _ := os.ReadFile(filepath.Join(dir, name)) // a missing file names no module
		for _, m := range moduleName.FindAllSubmatch(text, -1) {
			if filepath.Join(dir, strings.TrimSuffix(string(m[1]), "pom.xml")) == module {
				return true
			}
		}
	}
	return false
}

var moduleName = regexp.MustCompile(`(?:<module>|<subproject>|file\(")\s*([^<"]*[^<"\s])`)

func hasAny(dir string, files []string) bool {
	return slices.ContainsFunc(files, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err == nil
	})
}

// has reports whether a path is in one of the projects.
func (s *sources) has(real string) bool {
	return slices.ContainsFunc(s.roots, func(root string) bool { return strings.HasPrefix(real+"/", root+"/") })
}

// shown returns the path of a project's file from the working directory. Any other stays as it is.
func (s *sources) shown(real string) string {
	if relative, err := filepath.Rel(s.workDir, real); err == nil && s.has(real) {
		return filepath.ToSlash(relative)
	}
	return real
}

var jvmSources = []string{".java", ".kt", ".scala", ".groovy"}

func isJVMSource(file string) bool { return slices.Contains(jvmSources, path.Ext(file)) }

// maxEntries bounds the search of a root, which may be a home directory.
const maxEntries = 200_000

func (s *sources) index() {
	s.byName, s.found = map[string][]string{}, map[string]string{}
	for _, root := range s.roots {
		entries := 0
		_ = filepath.WalkDir(root+"/", func(file string, e fs.DirEntry, err error) error { // it skips what cannot be read
			switch entries++; {
			case entries > maxEntries:
				return filepath.SkipAll
			case err != nil:
			case e.IsDir() && entries > 1 && (e.Name()[0] == '.' || e.Name() == "node_modules"):
				return filepath.SkipDir
			case !e.IsDir() && isJVMSource(file):
				s.byName[e.Name()] = append(s.byName[e.Name()], file)
			}
			return nil
		})
	}
}

var packageClause = regexp.MustCompile(`(?m)^\s*package\s+([\w.]+)`)

// findJava returns the file that has a frame's name and declares its package, or "". Of several it takes the least nested.
func (s *sources) findJava(frame history.Site) string {
	if s.byName == nil {
		s.index()
	}
	best, known := s.found[frame.File]
	if known {
		return best
	}
	for _, file := range s.byName[path.Base(frame.File)] {
		text, err := os.ReadFile(file)
		var declared string
		if m := packageClause.FindSubmatch(text); m != nil {
			declared = string(m[1])
		}
		if err == nil && declared == frame.Package && (best == "" || strings.Count(file, "/") < strings.Count(best, "/")) {
			best = file
		}
	}
	s.found[frame.File] = best
	return best
}

// SourceOfClass returns the project's file that is named after a class of the JVM, as Lines show it, or "".
func (c *Collector) SourceOfClass(class string) string {
	if class == "" {
		return ""
	}
	outer, _, _ := strings.Cut(class, "$")
	name := outer[strings.LastIndexByte(outer, '.')+1:]
	for _, extension := range jvmSources {
		if file := c.sources.findJava(frames.Java(outer+".method", name+extension, 0)); file != "" {
			return c.sources.shown(file)
		}
	}
	return ""
}
