package program

import (
	"debug/buildinfo"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/wordline"
)

var (
	shellName  = regexp.MustCompile(`^(sh|bash|dash|zsh|ksh)$`)
	pythonName = regexp.MustCompile(`^(python|pypy)[\d.]*$`)
	runnerName = regexp.MustCompile(`^(py\.?test(-[\d.]+)?|junit(-platform-console)?)$`)
	junitMain  = regexp.MustCompile(`^org\.junit\.(platform\.console\.ConsoleLauncher|runner\.JUnitCore)$`)
	junitJar   = regexp.MustCompile(`^junit-platform-console.*\.jar$`)
	// wrapper matches the words that may precede the program of a command: those that run another one, their options
	// and durations, and assignments.
	wrapper = regexp.MustCompile(`^(exec|command|time|if|then|else|\{|(.*/)?(env|timeout|nice|nohup|stdbuf|uv|poetry|pipenv|hatch|pdm)|run|-.*|[\d.]+[smh]?|\w+=.*)$`)

	shellComment = regexp.MustCompile(`(?m)(^|\s)#.*$`)
	shellLoop    = regexp.MustCompile(`(?m)(^|[;&|(])\s*(while|until)\s(?s:.*?)\bdone\b`)
	separator    = regexp.MustCompile("[;&|()\n]")
	shellQuotes  = strings.NewReplacer("\\\n", " ", `"`, "", "'", "")
)

// IsTestRunner reports whether the program runs tests and then exits: pytest, unittest, JUnit's launcher, node --test or
// a Go test binary, also behind a shell or a wrapper such as env.
func (p *Program) IsTestRunner() bool {
	const maxScripts = 3 // that run each other
	return p.runsTests(append([]string{p.Path}, p.Args[1:]...), maxScripts)
}

// TestClass returns the class whose test zoobreak's library runs in the program, or "".
func (p *Program) TestClass() string {
	words, err := wordline.Split(after(p.Args, libraryMain))
	if err != nil || len(words) != 1 {
		return ""
	}
	return words[0]
}

func (p *Program) runsTests(words []string, depth int) bool {
	for len(words) > 0 && wrapper.MatchString(words[0]) {
		words = words[1:]
	}
	if len(words) == 0 || depth < 0 {
		return false
	}
	switch name, args := path.Base(words[0]), words[1:]; {
	case runnerName.MatchString(name):
		return true
	case pythonName.MatchString(name), name == "coverage":
		return p.pythonRunsTests(args)
	case name == "java":
		return slices.ContainsFunc(args, junitMain.MatchString) || junitJar.MatchString(path.Base(after(args, "-jar")))
	case name == "node" || name == "nodejs":
		return slices.Contains(args, "--test")
	case shellName.MatchString(name):
		return p.shellRunsTests(args, depth)
	}
	script := p.script(words[0])
	if line, _, _ := strings.Cut(script, "\n"); strings.HasPrefix(line, "#!") {
		return p.runsTests(append(strings.Fields(line[2:]), words...), depth-1)
	}
	return isGoTest(p.resolve(words[0]))
}

// after returns the word that follows an option, or "".
func after(args []string, option string) string {
	if i := slices.Index(args, option); 0 <= i && i+1 < len(args) {
		return args[i+1]
	}
	return ""
}

var (
	moduleOption = regexp.MustCompile(`^-[a-zA-Z]*?m(.*)`)
	testMain     = regexp.MustCompile(`(?m)^[^#\n]*\b(unittest|pytest)\.main\(`)
)

func (p *Program) pythonRunsTests(args []string) bool {
	for i := 0; i < len(args); i++ {
		switch word, module := args[i], moduleOption.FindStringSubmatch(args[i]); {
		case word == "-X" || word == "-W":
			i++
		case module != nil && module[1] != "":
			return module[1] == "pytest" || module[1] == "unittest"
		case module != nil:
			name := after(args[i:], word)
			return name == "pytest" || name == "unittest" || name == "coverage" && p.pythonRunsTests(args[i+2:])
		case word != "run" && !strings.HasPrefix(word, "-"):
			return runnerName.MatchString(path.Base(word)) || testMain.MatchString(p.script(word))
		}
	}
	return false
}

// shellRunsTests looks at each command of the line or the script, except in loops, which need not end.
func (p *Program) shellRunsTests(args []string, depth int) bool {
	i := slices.IndexFunc(args, func(word string) bool { return !strings.HasPrefix(word, "-") })
	if i < 0 {
		return false
	}
	text := args[i]
	if i == 0 || !strings.Contains(args[i-1], "c") {
		text = p.script(text)
	}
	text = shellLoop.ReplaceAllString(shellComment.ReplaceAllString(text, ""), ";")
	return slices.ContainsFunc(separator.Split(shellQuotes.Replace(text), -1), func(command string) bool {
		return p.runsTests(strings.Fields(command), depth-1)
	})
}

// resolve returns the real path of a file that the program names.
func (p *Program) resolve(name string) string {
	if p.Container != nil {
		file, _ := p.Container.Find(p.inWorkDir(name))
		return file
	}
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(p.Dir, name)
}

// script returns the content of a regular file that is small enough to be a script, or "".
func (p *Program) script(name string) string {
	const maxSize = 256 << 10
	if info, err := os.Stat(p.resolve(name)); err != nil || !info.Mode().IsRegular() || info.Size() > maxSize {
		return ""
	}
	content, _ := os.ReadFile(p.resolve(name)) // a file that cannot be read fails when it is run
	return string(content)
}

// isGoTest leaves out the running executable: a test that starts itself does so to play another part.
func isGoTest(file string) bool {
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	if self, err := os.Executable(); err == nil && realPath(self) == realPath(file) {
		return false
	}
	build, err := buildinfo.ReadFile(file)
	return err == nil && (strings.HasSuffix(build.Path, ".test") || strings.HasSuffix(file, ".test"))
}
