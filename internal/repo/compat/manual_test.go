package compat

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestManualOfTheLastReleaseHolds(t *testing.T) {
	t.Parallel()
	last := releases[len(releases)-1]
	m := readManual(t, last.tree)
	require.Greater(t, len(m.programs), 3)
	require.Greater(t, len(m.words), 1000)
	assert.Empty(t, m.breaks(t, last.tree, currentTree), "restore each of these, or give its upgrade step in CHANGELOG.md")
}

func TestBreaksOfAManualAreReported(t *testing.T) {
	t.Parallel()
	const page = "Call `p.Hunt` with `Seeds` or `--quick`.\n\n```go\npackage mine\n\nimport \"" + modulePath + "\"\n\nvar _ = p.World{Seeds: 1}\n```\n"
	tree := func(declarations, changelog string) string {
		dir := moduleWith(t, declarations)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "README.md"), []byte(page), 0o666))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "CHANGELOG.md"), []byte(changelog), 0o666))
		return dir
	}
	const flag, hunt, world = "const flag = \"quick\"\n", "func Hunt(int) {}\n", "type World struct{ Seeds int }\n"
	released := tree(flag+hunt+world+"func Unshown() {}", "")
	breaks := func(declarations, changelog string) string {
		return strings.Join(readManual(t, released).breaks(t, released, tree(declarations, changelog)), "\n")
	}

	assert.Empty(t, breaks(flag+hunt+world, ""))
	assert.Contains(t, breaks(flag+world+"func Hunt(string) {}", ""), "Hunt was func(int), and is func(string)")
	assert.Contains(t, breaks(flag+hunt+"type World struct{ Seeds string }", ""), "cannot use 1")
	assert.Contains(t, breaks(hunt+world+"// quick", ""), "quick is gone")
	assert.Empty(t, breaks(hunt+world, "Remove `--quick`."))
	assert.Empty(t, breaks(flag+world+"func Hunt(string) {}", "Give `zoobreak.Hunt` a name."))
}

// manual has the code that a tree's user docs show, in blocks and within the text.
type manual struct {
	code     string
	words    map[string]bool
	programs []string // the blocks that are whole Go files
}

var (
	codePattern    = regexp.MustCompile("(?s)```.*?```|`[^`\n]+`")
	programPattern = regexp.MustCompile("(?s)```go\n((?://[^\n]*\n)*package .*?)```")
	wordPattern    = regexp.MustCompile(`[A-Za-z]\w*(?:-\w+)*`)
)

func readManual(t *testing.T, tree string) manual {
	m := manual{words: map[string]bool{}}
	eachFile(t, tree, func(name string, content []byte) {
		isPage := name == "README.md" || strings.HasPrefix(name, "docs/") && !strings.HasPrefix(name, "docs/design/")
		if !isPage || filepath.Ext(name) != ".md" {
			return
		}
		m.code += strings.Join(codePattern.FindAllString(string(content), -1), "\n")
		for _, match := range programPattern.FindAllSubmatch(content, -1) {
			m.programs = append(m.programs, string(match[1]))
		}
	})
	addWords(m.words, m.code)
	return m
}

// breaks lists what the manual shows of one tree, and what the other tree has changed without a word in its changelog.
func (m manual) breaks(t *testing.T, released, current string) (all []string) {
	changelog, err := os.ReadFile(filepath.Join(current, "CHANGELOG.md"))
	require.NoError(t, err)
	announced := map[string]bool{}
	addWords(announced, strings.Join(codePattern.FindAllString(string(changelog), -1), "\n"))

	before, now := wordsOfProduct(t, released), wordsOfProduct(t, current)
	for _, word := range slices.Sorted(maps.Keys(m.words)) {
		if before[word] && !now[word] && !announced[word] {
			all = append(all, word+" is gone")
		}
	}
	return append(all, m.breaksInGo(loadAPI(t, released), loadAPI(t, current), string(changelog))...)
}

// wordsOfProduct has every word of the product's source, apart from comments in Go. Each flag, setting, rule, JSON field and
// name of Java or Python is among them.
func wordsOfProduct(t *testing.T, tree string) map[string]bool {
	notProduct := regexp.MustCompile(`^(bench|docs|examples|internal/repo)/|/testdata/|_test\.go$`)
	words := map[string]bool{}
	eachFile(t, tree, func(name string, content []byte) {
		switch extension := filepath.Ext(name); {
		case notProduct.MatchString(name):
		case extension == ".go":
			var s scanner.Scanner
			s.Init(token.NewFileSet().AddFile(name, -1, len(content)), content, nil, 0)
			for _, kind, text := s.Scan(); kind != token.EOF; _, kind, text = s.Scan() {
				addWords(words, text)
			}
		case extension == ".java" || extension == ".py":
			addWords(words, string(content))
		}
	})
	return words
}

func addWords(words map[string]bool, text string) {
	for _, word := range wordPattern.FindAllString(text, -1) {
		words[word] = true
	}
}

// eachFile visits the source files and pages of a tree, with names relative to it.
func eachFile(t *testing.T, tree string, visit func(name string, content []byte)) {
	root := os.DirFS(tree)
	require.NoError(t, fs.WalkDir(root, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !slices.Contains([]string{".go", ".java", ".py", ".md"}, filepath.Ext(name)) {
			return err
		}
		content, err := fs.ReadFile(root, name)
		visit(name, content)
		return err
	}))
}
