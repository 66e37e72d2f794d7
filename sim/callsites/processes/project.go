package processes

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Project is the user's sources in the languages of the JVM, as call sites find them.
type Project struct{ sources sources }

// startDir is read at the start, because a Go test may leave it later.
var startDir, _ = os.Getwd()

// StartProject returns the project in which this process has started.
var StartProject = sync.OnceValue(func() *Project { return ProjectOf([]string{startDir}) })

// ProjectOf searches the projects of some absolute directories, and that of the working directory.
func ProjectOf(dirs []string) *Project {
	p := &Project{}
	for _, dir := range dirs {
		p.sources.addDirectory(dir)
	}
	p.sources.index()
	return p
}

// Find returns the path from the working directory of a file such as "org/example/Lock.java", or "".
func (p *Project) Find(pkg, file string) string {
	return p.sources.shown(p.sources.findJava(history.Site{File: file, Package: pkg}))
}

// SourcesNamedAfter returns the real paths of the files that may declare a class, given without its package.
func (p *Project) SourcesNamedAfter(class string) (all []string) {
	outer, _, _ := strings.Cut(class, "$")
	for _, extension := range jvmSources {
		all = append(all, p.sources.byName[outer+extension]...)
	}
	return all
}

var typeDeclaration = regexp.MustCompile(`\b(?:class|interface|enum|record|object)\s+([A-Z]\w*)`)

// ClassPatterns returns names with wildcards that match at least all classes of the project.
func (p *Project) ClassPatterns() (all []string) {
	for _, name := range sorting.Keys(p.sources.byName) {
		for _, file := range p.sources.byName[name] {
			text, _ := os.ReadFile(file) // one that cannot be read declares nothing
			if m := packageClause.FindSubmatch(text); m != nil {
				all = append(all, string(m[1])+".*")
				continue
			}
			all = append(all, strings.TrimSuffix(name, path.Ext(name))+"*")
			for _, m := range typeDeclaration.FindAllSubmatch(text, -1) {
				all = append(all, string(m[1])+"*")
			}
		}
	}
	sorting.Values(all)
	return slices.Compact(all)
}
