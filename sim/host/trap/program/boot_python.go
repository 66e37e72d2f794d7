package program

import (
	"debug/elf"
	"path"
	"regexp"
	"slices"
	"strings"
)

// pythonBoot lasts while Python imports only modules that are known to keep no reading of a clock. The simulator cannot tell
// which readings a module keeps, because the interpreter takes one for each lock.
type pythonBoot struct {
	script, module string // what the command runs; of a module, the outermost package
	isInnerPytest  bool
	packages       []string // the directories of the known packages that it has imported
}

// bootVariable tells the pytest plugin that it is in a boot. The plugin removes it.
const bootVariable = "ZOOBREAK_BOOT"

var (
	// siteHooks are the modules that installers have every Python import.
	siteHooks = []string{"_distutils_hack", "_virtualenv", "apport_python_hook"}
	// pytestModules are pytest, our plugin and kazoo, with what they import.
	pytestModules = []string{
		"pytest", "_pytest", "pluggy", "iniconfig", "packaging", "pygments", "py", "attr", "exceptiongroup", "tomli", "typing_extensions",
		"zoobreak", "kazoo", "six", "puresasl", "kerberos",
	}

	pythonSwitch = regexp.MustCompile(`^-([bBEIOPqsSu]+|[WX].+)$`)
	// importedFile matches what an import opens first. Python looks for the bytecode of a module even if there is none.
	importedFile = regexp.MustCompile(`\.(pyc|so|zip|egg|whl)$`)
	standardFile = regexp.MustCompile(`/lib(64)?/python3(\.\d+t?/|\d+t?\.zip$)`)
)

func pythonBootOf(p *Program) Boot {
	if binary := realPath(p.Path); !pythonName.MatchString(path.Base(binary)) || !isELF(binary) {
		return nil
	}
	for args := p.Args[1:]; len(args) > 0; args = args[1:] {
		switch arg := args[0]; {
		case pythonSwitch.MatchString(arg):
		case len(args) > 1 && (arg == "-W" || arg == "-X"):
			args = args[1:]
		case len(args) > 1 && arg == "-m":
			module, _, _ := strings.Cut(args[1], ".")
			return &pythonBoot{module: module, isInnerPytest: module == "pytest" && slices.Contains(args, "--zoobreak-inner")}
		case strings.HasPrefix(arg, "-"): // such as -c, whose code runs without a system call before it
			return nil
		default:
			return &pythonBoot{script: path.Base(arg)}
		}
	}
	return nil
}

// isELF is false for a script that stands in for Python.
func isELF(file string) bool {
	f, err := elf.Open(file)
	if err == nil {
		f.Close()
	}
	return err == nil
}

func (b *pythonBoot) EndsAt(use PathUse) bool {
	switch {
	case !use.Opens:
		return false
	case path.Base(use.Name) == b.script:
		return true
	case !importedFile.MatchString(use.Name):
		return false
	}
	return !b.mayImport(strings.Replace(use.Name, "__pycache__/", "", 1))
}

func (b *pythonBoot) mayImport(file string) bool {
	dir := path.Dir(file)
	module, _, _ := strings.Cut(path.Base(file), ".")
	isPackage := module == "__init__"
	if isPackage {
		module = path.Base(dir)
	}
	switch {
	case standardFile.MatchString(file) && !strings.Contains(file, "-packages/"):
		// Logging keeps the time of its import, which only our plugin sets again.
		return b.isInnerPytest || module != b.module && module != "logging"
	case slices.ContainsFunc(b.packages, func(known string) bool { return strings.HasPrefix(file, known) }):
		return true
	}
	isKnown := slices.Contains(siteHooks, module) || strings.HasPrefix(module, "__editable__") ||
		b.isInnerPytest && slices.Contains(pytestModules, module)
	if isKnown && isPackage {
		b.packages = append(b.packages, dir+"/")
	}
	return isKnown
}

func (b *pythonBoot) Env() []string {
	if !b.isInnerPytest {
		return nil
	}
	return []string{bootVariable + "=1"}
}

func (*pythonBoot) Files() []File { return nil }
