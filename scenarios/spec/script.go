package spec

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
)

// A shell script succeeds if its last command does. This file finds the commands whose failure it would therefore hide.

var (
	posixShell   = regexp.MustCompile(`^(ba|da|a)?sh$`)
	shellShebang = regexp.MustCompile(`^#!.*[/ ](ba|da|a)?sh\s`)
	errexit      = regexp.MustCompile(`(\bset|sh)( +-\w+| +-\w*o +\w+)* +[-+](\w*e|\w*o +errexit)`)
	// mayStop matches what can end a script at a failure without its own set -e: a sourced file, or a trap.
	mayStop = regexp.MustCompile(`(?m)(^|[;&]) *(\.|source) |\btrap .* ERR\b`)
)

const maxScript = 1 << 20

// scriptText returns the shell script that a command of a role runs, or "". An installed script is not the user's to change.
func (r role) scriptText(command words, dir string) string {
	if len(command) == 0 {
		return ""
	}
	if !posixShell.MatchString(path.Base(command[0])) {
		if text := r.ownFile(command[0], dir); strings.Contains(command[0], "/") && shellShebang.MatchString(text) {
			return text
		}
		return ""
	}
	for i, arg := range command[1:] {
		switch {
		case strings.HasPrefix(arg, "-"):
		case i > 0 && strings.Contains(command[i], "c"):
			return arg
		default:
			return r.ownFile(arg, dir)
		}
	}
	return ""
}

// ownFile returns an entry of the role's files, or a small file at a relative path. It returns "" if there is neither.
func (r role) ownFile(name, dir string) string {
	if text, ok := r.Files[path.Clean(name)]; ok || path.IsAbs(name) {
		return string(text)
	}
	name = filepath.Join(r.convert(dir).Command.Dir, name)
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() || info.Size() > maxScript {
		return ""
	}
	text, _ := os.ReadFile(name) // the run reports a script that cannot be read
	return string(text)
}

// scriptReader collects the commands of a script.
type scriptReader struct {
	text       string
	statements []*syntax.Stmt
	functions  map[string]*syntax.Stmt
	visited    map[functionCall]bool
	commands   []deploy.ScriptCommand
}

type functionCall struct {
	name    string
	handled bool
}

// parseScript returns a reader without statements if the text has a syntax error, which is the shell's to report.
func parseScript(text string) *scriptReader {
	s := &scriptReader{text: text, functions: map[string]*syntax.Stmt{}, visited: map[functionCall]bool{}}
	if file, err := syntax.NewParser().Parse(strings.NewReader(text), ""); err == nil {
		s.statements = file.Stmts
	}
	return s
}

// script describes a command of a role. It returns nil if that is no script.
func (r role) script(name string, command words, dir string) *deploy.Script {
	s := parseScript(r.scriptText(command, dir))
	s.list(s.statements, false)
	if len(s.commands) == 0 {
		return nil
	}
	return &deploy.Script{Name: name, Commands: s.commands}
}

// checkScript is script for a command on whose success a pass rests.
func (r role) checkScript(name string, command words, dir string) *deploy.Script {
	script := r.script(name, command, dir)
	if script == nil {
		return nil
	}
	script.IsCheck = true
	for _, test := range r.droppedTests(command, dir) {
		script.DroppedTests = append(script.DroppedTests, test.source)
	}
	return script
}

func (s *scriptReader) source(n syntax.Node) string {
	end := min(int(n.End().Offset()), len(s.text))
	return s.text[min(int(n.Pos().Offset()), end):end]
}

// excerpt returns the source for a message.
func (s *scriptReader) excerpt(n syntax.Node) string {
	return fmt.Sprintf("%.200s", strings.Join(strings.Fields(s.source(n)), " "))
}

// usesStatus reports whether the first of some statements reads the exit code of what came before.
func (s *scriptReader) usesStatus(next []*syntax.Stmt) bool {
	if len(next) == 0 {
		return false
	}
	text := strings.TrimSuffix(s.source(next[0]), ";")
	return strings.Contains(text, "$?") || strings.Contains(text, "PIPESTATUS") || text == "exit" || text == "return"
}

func (s *scriptReader) list(statements []*syntax.Stmt, handled bool) {
	for i, statement := range statements {
		s.statement(statement, handled || s.usesStatus(statements[i+1:]))
	}
}

func (s *scriptReader) statement(statement *syntax.Stmt, handled bool) {
	handled = handled || statement.Negated || statement.Background
	syntax.Walk(statement, func(n syntax.Node) bool { return s.visit(n, handled) })
}

// visit reads a part of a statement, and reports whether its own parts remain to be read.
func (s *scriptReader) visit(n syntax.Node, handled bool) bool {
	switch n := n.(type) {
	case *syntax.BinaryCmd:
		s.statement(n.X, true)
		s.statement(n.Y, handled)
	case *syntax.IfClause:
		for ; n != nil; n = n.Else {
			s.list(n.Cond, true)
			s.list(n.Then, handled)
		}
	case *syntax.WhileClause: // its body is often an attempt, whose success the condition tests
		s.list(slices.Concat(n.Cond, n.Do), true)
	case *syntax.ForClause:
		s.list(n.Do, handled)
	case *syntax.CaseItem:
		s.list(n.Stmts, handled)
	case *syntax.Block:
		s.list(n.Stmts, handled)
	case *syntax.Subshell:
		s.list(n.Stmts, handled)
	case *syntax.CmdSubst: // the script goes by the output
		s.list(n.Stmts, true)
	case *syntax.ProcSubst:
		s.list(n.Stmts, true)
	case *syntax.FuncDecl:
		s.functions[n.Name.Value] = n.Body
	case *syntax.CallExpr:
		s.call(n, handled)
		return true
	default:
		return true
	}
	return false
}

func (s *scriptReader) call(c *syntax.CallExpr, handled bool) {
	if len(c.Args) == 0 {
		return
	}
	name := c.Args[0].Lit()
	if body, call := s.functions[name], (functionCall{name, handled}); body != nil && !s.visited[call] {
		s.visited[call] = true
		s.statement(body, handled)
	}
	var patterns []string
	for _, word := range c.Args {
		patterns = append(patterns, wordPattern(word.Parts, `\*?[{~`))
	}
	// An expansion may yield no argument at all, so each blank is optional.
	if args, err := regexp.Compile("(?s)^" + strings.Join(patterns, " ?") + "$"); err == nil {
		s.commands = append(s.commands, deploy.ScriptCommand{Source: s.excerpt(c), Program: name, Args: args, Handled: handled})
	}
}

// wordPattern returns a regular expression for what a word expands to. A literal with a special character can become anything.
func wordPattern(parts []syntax.WordPart, special string) string {
	var all strings.Builder
	for _, part := range parts {
		expansion := ".*"
		switch part := part.(type) {
		case *syntax.Lit:
			if !strings.ContainsAny(part.Value, special) {
				expansion = regexp.QuoteMeta(part.Value)
			}
		case *syntax.SglQuoted:
			if !part.Dollar && !ownVariable.MatchString(part.Value) {
				expansion = regexp.QuoteMeta(part.Value)
			}
		case *syntax.DblQuoted:
			expansion = wordPattern(part.Parts, `\`)
		}
		all.WriteString(expansion)
	}
	return all.String()
}

// droppedTest is a comparison whose result a script drops. The shell makes it itself, so no run can see it fail.
type droppedTest struct {
	source      string
	despiteSetE bool
}

func (r role) droppedTests(command words, dir string) (all []droppedTest) {
	s := parseScript(r.scriptText(command, dir))
	stops := errexit.MatchString(s.text) || mayStop.MatchString(s.text) || errexit.MatchString(strings.Join(command, " "))
	for i, statement := range s.statements[:max(0, len(s.statements)-1)] {
		switch {
		case s.usesStatus(s.statements[i+1:]):
		case statement.Negated || isConjunctionOfTests(statement.Cmd, stops):
			all = append(all, droppedTest{s.excerpt(statement), true})
		case isTest(statement.Cmd) && !stops:
			all = append(all, droppedTest{s.excerpt(statement.Cmd), false})
		}
	}
	return all
}

// uselessTests names the dropped comparisons of all scripts.
func (f *File) uselessTests(dir string) (all []warning) {
	check := func(path string, r role, command words) {
		for _, test := range r.droppedTests(command, dir) {
			err := fmt.Errorf("the result of `%s` has no effect, because only the last command counts; begin the script with \"set -e\"", test.source)
			if test.despiteSetE {
				err = fmt.Errorf("the result of `%s` can be lost, even with set -e; write \"|| exit 1\" after it", test.source)
			}
			all = append(all, warning{path, err})
		}
	}
	check("probe", role{}, f.Probe)
	check("setup", role{}, f.Setup)
	check("ready", role{}, f.Ready.command())
	check("check", role{}, f.checkCommand())
	for i, r := range f.Roles {
		check(fmt.Sprintf("roles[%d].init", i), r, r.Init)
		check(fmt.Sprintf("roles[%d].ready", i), r, r.Ready.command())
	}
	return all
}

// isConjunctionOfTests leaves out "A && false" in a script that stops at a failure: that asserts the failure of A.
func isConjunctionOfTests(c syntax.Command, stops bool) bool {
	both, ok := c.(*syntax.BinaryCmd)
	if !ok || both.Op != syntax.AndStmt || !isTest(both.Y.Cmd) {
		return false
	}
	call, isCall := both.Y.Cmd.(*syntax.CallExpr)
	return !stops || !isCall || call.Args[0].Lit() != "false"
}

func isTest(c syntax.Command) bool {
	switch c := c.(type) {
	case *syntax.TestClause:
		return true
	case *syntax.CallExpr:
		return len(c.Args) > 0 && slices.Contains([]string{"test", "[", "false"}, c.Args[0].Lit())
	}
	return false
}
