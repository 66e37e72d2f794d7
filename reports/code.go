package reports

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
)

// ProfileFile is a hunt's code coverage in the format of go tool cover, next to its report.
const ProfileFile = "coverage.out"

// CodeCoverage is how much of the code under test the runs of a hunt reached. Code that needs a bug switched on is left out.
type CodeCoverage struct {
	Packages  []PackageCoverage `json:"packages"`
	Unreached []ErrorBranch     `json:"unreached,omitempty"` // by package, file and line
}

// PackageCoverage counts the statements and error-handling branches of one package of Go.
// Java and Python have one each, whose Path is the language, and which counts no statements.
type PackageCoverage struct {
	Path                 string `json:"path"`
	Statements           int    `json:"statements"`
	Reached              int    `json:"reached"`
	ErrorBranches        int    `json:"error_branches"`
	ErrorBranchesReached int    `json:"error_branches_reached"`
	NoSource             string `json:"no_source,omitempty"` // why its branches and bug switches are unknown
	DataFile             string `json:"data_file,omitempty"` // of JaCoCo or coverage.py
}

// ErrorBranch is a branch of if, switch or select that handles or returns an error, or a catch or except block.
type ErrorBranch struct {
	Package     string `json:"package"`
	File        string `json:"file"`
	Line        int    `json:"line"`
	Function    string `json:"function,omitempty"`
	Code        string `json:"code"`         // its condition
	FunctionRan bool   `json:"function_ran"` // false: no run called its function
}

// PackageTable has a row for each package.
func (c *CodeCoverage) PackageTable() Table {
	if !slices.ContainsFunc(c.Packages, func(p PackageCoverage) bool { return p.Statements > 0 }) {
		return c.languageTable()
	}
	t := Table{Head: []string{"package", "statements reached", "error branches reached"}}
	for _, p := range c.Packages {
		permille := 1000 * p.Reached / max(p.Statements, 1) // rounded down, so that 100 % means all
		reached := fmt.Sprintf("%d.%d %% of %d", permille/10, permille%10, p.Statements)
		if p.DataFile != "" {
			reached = "see " + p.DataFile
		}
		t.add(p.Path, reached, p.branches())
	}
	return t
}

func (c *CodeCoverage) languageTable() Table {
	t := Table{Head: []string{"code", "data file", "error branches reached"}}
	for _, p := range c.Packages {
		t.add(p.Path, cmp.Or(p.DataFile, "none"), p.branches())
	}
	return t
}

func (p PackageCoverage) branches() string {
	if p.NoSource != "" {
		return "unknown: " + p.NoSource
	}
	return fmt.Sprintf("%d of %d", p.ErrorBranchesReached, p.ErrorBranches)
}

// UnreachedTable lists the error-handling branches that no run reached. Those of functions that ran come first,
// because they point to a missing fault, and the others to a missing call.
func (c *CodeCoverage) UnreachedTable() Table {
	t := Table{Head: []string{"never reached", "function", "branch"}}
	for _, ran := range []bool{true, false} {
		for _, b := range c.Unreached {
			if b.FunctionRan != ran {
				continue
			}
			if !ran {
				b.Function += " (never called)"
			}
			t.add(fmt.Sprintf("%s:%d", b.File, b.Line), b.Function, b.Code)
		}
	}
	return t
}

// WriteText writes both tables for a terminal, with at most limit branches.
func (c *CodeCoverage) WriteText(w io.Writer, limit int) {
	writeColumns(w, c.PackageTable())
	t := c.UnreachedTable()
	if len(t.Rows) == 0 || limit == 0 {
		return
	}
	more := len(t.Rows) - limit
	t.Rows = t.Rows[:min(limit, len(t.Rows))]
	fmt.Fprintln(w)
	writeColumns(w, t)
	if more > 0 {
		fmt.Fprintf(w, "and %d more\n", more)
	}
}

func writeColumns(w io.Writer, t Table) {
	columns := tabwriter.NewWriter(w, 2, 0, 2, ' ', 0)
	for _, row := range slices.Concat([][]string{t.Head}, t.Rows) {
		for i, cell := range row {
			if i > 0 {
				fmt.Fprint(columns, "\t")
			}
			fmt.Fprint(columns, Printable(cell))
		}
		fmt.Fprintln(columns)
	}
	columns.Flush()
}
