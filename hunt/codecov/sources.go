package codecov

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node/bugswitch"
	"github.com/zoobreak/zoobreak/reports"
)

// branch is an error-handling branch, with the block of its first statement.
type branch struct {
	reports.ErrorBranch
	first *counted
}

// readSources finds bug switches and error-handling branches. A package without source keeps its statement counts.
func (t *Tally) readSources(from string) {
	dirs, err := t.directories(from)
	for _, p := range t.packages {
		if dir := dirs[p.path]; dir != "" {
			p.unread = p.read(dir)
		} else {
			p.unread = cmp.Or(err, errors.New("go list does not find the package"))
		}
	}
}

// directories returns the directory of each package, by import path.
func (t *Tally) directories(from string) (map[string]string, error) {
	if err := self.NeedGo(); err != nil {
		return nil, err
	}
	c := exec.Command("go", "list", "-e", "-find", "-json=ImportPath,Dir")
	for _, p := range t.packages {
		c.Args = append(c.Args, p.path)
	}
	c.Dir, c.Env = from, append(os.Environ(), "GOPROXY=off")
	out, err := c.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	dirs := map[string]string{}
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		var p struct{ ImportPath, Dir string }
		if err := d.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		dirs[p.ImportPath] = p.Dir
	}
	return dirs, nil
}

// read parses the files that have blocks.
func (p *tallied) read(dir string) error {
	blocks := map[string][]*counted{}
	for _, b := range p.blocks {
		blocks[b.file] = append(blocks[b.file], b)
	}
	fset, names := token.NewFileSet(), sorting.Keys(blocks)
	var files []*ast.File
	for _, name := range names {
		f, err := parser.ParseFile(fset, filepath.Join(dir, path.Base(name)), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		files = append(files, f)
	}
	switches := bugswitch.Find(files)
	for i, f := range files {
		p.classify(fset, f, blocks[names[i]], switches)
	}
	return nil
}

// classify sets aside the file's blocks that need a bug, and adds its error-handling branches.
func (p *tallied) classify(fset *token.FileSet, f *ast.File, blocks []*counted, switches *bugswitch.Code) {
	file := fset.File(f.Pos())
	for _, b := range blocks {
		if b.end.line >= 1 && b.end.line <= file.LineCount() { // the file may have changed since the build
			b.aside = switches.Ends(file.LineStart(b.end.line) + token.Pos(b.end.column-1))
		}
	}
	name := displayName(file.Name(), blocks[0].file)
	for _, h := range handlers(f) {
		start := file.PositionFor(h.body[0].Pos(), false)
		at := position{start.Line, start.Column}
		i := slices.IndexFunc(blocks, func(b *counted) bool { return !at.before(b.start) && at.before(b.end) })
		if i >= 0 && !blocks[i].aside {
			line := file.PositionFor(h.pos, false).Line
			p.branches = append(p.branches, branch{reports.ErrorBranch{Package: p.path, File: name, Line: line, Function: h.function, Code: h.code}, blocks[i]})
		}
	}
}

// displayName is relative to the current directory if the file is below it, and otherwise begins with the import path.
func displayName(file, imported string) string {
	here, err := os.Getwd()
	if rel, err2 := filepath.Rel(here, file); err == nil && err2 == nil && filepath.IsLocal(rel) {
		return filepath.ToSlash(rel)
	}
	return imported
}
