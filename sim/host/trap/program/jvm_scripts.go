package program

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

var (
	namesJava = regexp.MustCompile(`\bjava\b|\bJAVA(_HOME|CMD|_OPTS)?\b|\.jar\b`)
	fileName  = regexp.MustCompile(`[\w.+/-]+`)
)

// ScriptMayStartJava reports whether a command outside a container names Java: in its arguments, its files, or the scripts that
// those name. A wrong answer costs one training run, or leaves a JVM without an archive.
func (p *Program) ScriptMayStartJava() bool {
	if p.Container != nil {
		return false
	}
	texts := []string{strings.Join(p.Args, " ")}
	for _, f := range p.Files {
		texts = append(texts, f.Content)
	}
	s := scriptSearch{workDir: p.Dir, read: map[string]bool{}}
	return s.fileNamesJava(p.Path, 0) || s.textNamesJava(strings.Join(texts, "\n"), p.Dir, 0)
}

// scriptSearch follows the names of scripts through scripts.
type scriptSearch struct {
	workDir string // in which names are looked up, besides the folder of the script that has them
	read    map[string]bool
}

func (s scriptSearch) textNamesJava(text, dir string, depth int) bool {
	const maxDepth = 3
	if namesJava.MatchString(text) {
		return true
	}
	if depth == maxDepth {
		return false
	}
	for _, name := range slices.Compact(sorting.Sorted(slices.Values(fileName.FindAllString(text, -1)))) {
		// A script names its sibling after a variable, as in $base_dir/run-class.sh.
		candidates := []string{filepath.Join(dir, filepath.Base(name)), filepath.Join(s.workDir, name)}
		switch {
		case depth > 0 && !strings.ContainsAny(name, "./"):
			continue
		case filepath.IsAbs(name):
			candidates = append(candidates, name)
		case depth == 0:
			command, _ := exec.LookPath(name) // most words are none
			candidates = append(candidates, command)
		}
		if slices.ContainsFunc(candidates, func(file string) bool { return s.fileNamesJava(file, depth) }) {
			return true
		}
	}
	return false
}

func (s scriptSearch) fileNamesJava(file string, depth int) bool {
	const maxScript = 128 << 10
	if s.read[file] {
		return false
	}
	s.read[file] = true
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxScript {
		return false
	}
	if depth > 0 && info.Mode()&0o111 == 0 && filepath.Ext(file) != ".sh" {
		return false
	}
	content, err := os.ReadFile(file)
	if err != nil || bytes.IndexByte(content, 0) >= 0 {
		return false
	}
	return s.textNamesJava(string(content), filepath.Dir(realPath(file)), depth+1)
}

// javaInPath returns the real file that the command java is on this machine, or "".
func javaInPath() string {
	file, err := exec.LookPath("java")
	if err != nil {
		return ""
	}
	return realPath(file)
}
