package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// testLengths returns the number of lines of each function in a module's tests, which must all need tier B.
func testLengths(t *testing.T, dir string) map[string]int {
	t.Helper()
	lengths, fset := map[string]int{}, token.NewFileSet()
	files, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, name := range files {
		f, err := parser.ParseFile(fset, name, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		if len(f.Comments) == 0 || f.Comments[0].List[0].Text != "//go:build zoobreak_exact" {
			t.Errorf("%s builds in tier A, where its library would dial real addresses", name)
		}
		for _, d := range f.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok {
				lengths[fn.Name.Name] = fset.Position(fn.End()).Line - fset.Position(fn.Pos()).Line + 1
			}
		}
	}
	return lengths
}

func TestEveryCaseHasAShortTest(t *testing.T) {
	t.Parallel()
	for _, c := range slices.Concat(reported, newest, replays) {
		for _, target := range []target{c.affected, c.fixed} {
			if target.test == "" {
				continue
			}
			if _, err := os.Stat(filepath.Join(target.release.dir, target.release.modfile)); err != nil {
				t.Errorf("%s: %v", c.name, err)
			}
			if n := testLengths(t, target.release.dir)[target.test]; n == 0 || n > 30 {
				t.Errorf("%s: %s in %s has %d lines, want 1 to 30", c.name, target.test, target.release.dir, n)
			}
		}
	}
}

func TestEveryTestHasACase(t *testing.T) {
	t.Parallel()
	listed := map[string][]string{} // by folder
	for _, c := range slices.Concat(reported, newest, replays) {
		for _, target := range []target{c.affected, c.fixed} {
			if target.test != "" {
				listed[target.release.dir] = append(listed[target.release.dir], target.test)
			}
		}
	}
	for dir, tests := range listed {
		for name := range testLengths(t, dir) {
			if strings.HasPrefix(name, "Test") && !slices.Contains(tests, name) {
				t.Errorf("nothing runs %s in %s; add it to cases.go", name, dir)
			}
		}
	}
}

func TestAPlanMustShowItsDefect(t *testing.T) {
	t.Parallel()
	c := benchCase{name: "x", want: []string{"view-converges"}, affected: at(kvtools, "TestDefect")}
	for signature, ok := range map[string]bool{"view-converges: stale data": true, "program-stuck: waits in f": false, "": false} {
		hunt := func(request) (result, error) { return result{signature: signature}, nil }
		if err := (measurement{hunt: hunt}).printReplays(io.Discard, []benchCase{c}); (err == nil) != ok {
			t.Errorf("%q: error %v, want none: %v", signature, err, ok)
		}
	}
}

func TestOnlyTheReportedBugCountsAsFound(t *testing.T) {
	t.Parallel()
	const stale, stuck = "view-converges: stale data", "program-stuck: waits in f; on a watch that never fires"
	c := benchCase{name: "x", want: []string{"view-converges"}, affected: at(libkv, "TestWatch"), fixed: at(kvtools, "TestWatch")}
	for _, tt := range []struct {
		name            string
		affected, fixed []string // the findings, in the order in which a hunt meets them
		cells           []string
		problem         bool
	}{
		{"found", []string{stale}, nil, []string{"| yes |", "| clean |", "1 of 1"}, false},
		{"missed", nil, nil, []string{"| **no** |", "0 of 1"}, false},
		{"another finding", []string{stuck}, nil, []string{"| **no** |", "0 of 1"}, true},
		{"another finding first", []string{stuck, stale}, nil, []string{"| yes |"}, true},
		{"not fixed", []string{stale}, []string{stale}, []string{"| **fails: view-converges** |"}, true},
	} {
		hunt := func(q request) (result, error) {
			for _, signature := range map[release][]string{libkv: tt.affected, kvtools: tt.fixed}[q.release] {
				if !matchesAny(q.accept, signature) {
					return result{signature: signature}, nil
				}
			}
			return result{}, nil
		}
		var table strings.Builder
		err := measurement{hunt, 200, 1000}.printReported(&table, []benchCase{c})
		if (err != nil) != tt.problem {
			t.Errorf("%s: error %v, want one: %v", tt.name, err, tt.problem)
		}
		for _, cell := range tt.cells {
			if !strings.Contains(table.String(), cell) {
				t.Errorf("%s: no %q in\n%s", tt.name, cell, &table)
			}
		}
	}
}

func TestATestThatDidNotRunIsNotClean(t *testing.T) {
	t.Parallel()
	for _, events := range []string{`{"Action":"pass"}`, `{"Action":"fail","Test":"TestWatch"}`, `{"Action":"skip","Test":"TestWatch"}`} {
		if _, err := readEvents(strings.NewReader(events), io.Discard); err == nil {
			t.Errorf("%s: no error", events)
		}
	}
}
