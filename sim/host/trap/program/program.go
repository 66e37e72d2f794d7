package program

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Where a program finds its simulated file systems.
const (
	DiskDir = "/simdisk"
	TempDir = "/tmp"
)

// None is the command of a role whose hosts the simulator operates itself. Its Program has no Path, and is never started.
const None = "(built-in calls)"

// Program is what one process runs.
type Program struct {
	Path      string // of the executable, absolute
	Args, Env []string
	Dir       string   // the directory of the host in which it starts
	WorkDir   string   // its working directory: Dir, or one that only the simulated host has
	Exposed   []string // what it sees of the host's /tmp
	Files     []File
	Patterns  []lines.Pattern

	// View, if set, is how it sees the real machine. The paths above are real ones: see Simulated.
	View    *view.View
	Archive string // the real file that it sees at ArchivePath, if any
	Inputs  []File // that it has beside those of its host's role, as a step

	// Container, if set, has the files that it sees in place of the real machine's. Path and WorkDir are paths there.
	Container *container.Spec
	Account   container.Account
	// JVMOptions, if set, returns the options by which a JVM in the container uses its archive, or lists its classes.
	JVMOptions func(jvm *Program) []string

	Archives *Archives // of the JVMs that it starts outside a container; may be nil
	IsClient bool      // its JVMs compile later than those of a server
	WarmsUp  bool      // the JVMs that it starts in the shared start-up compile early
	// IsDump marks the JVM that dumps an archive. It must see the Unlisted directories as empty and load no class from them,
	// and it may compute for longer than other programs.
	Unlisted []string
	IsDump   bool
}

// File is an initial file. With a relative name it is in DiskDir; otherwise it is installed like a file of the real machine.
type File struct{ Name, Content string }

// Template is the program of a role, before the variables of an instance are filled in.
type Template struct {
	Args     []string
	Env      []string // NAME=VALUE, or NAME for the host's value
	Dir      string   // empty: the current one. An absolute one that the real machine lacks is made.
	Files    map[string]string
	Patterns []lines.Pattern
	TimeZone string     // the variable TZ, unless Env has it. Empty: UTC0, as stored plans expect.
	View     *view.View // may be nil
	Verbatim bool       // the texts come from a shell, so ${NAME} in them is no variable

	Container *container.Spec // if set, it replaces Dir, and also Args if it has any
}

// inherited are the variables of the host by which runtimes find their libraries.
var inherited = []string{
	"PATH", "HOME", "LD_LIBRARY_PATH", "JAVA_HOME", "CLASSPATH", "PYTHONPATH", "PYTHONHOME", "PYTHONUSERBASE", "VIRTUAL_ENV", "PYENV_VERSION",
	"NODE_PATH", "GEM_HOME", "GEM_PATH", "PERL5LIB",
}

// Inherited returns the names of the variables that every program gets from the host.
func Inherited() []string { return slices.Clone(inherited) }

// fixed make runtimes behave alike on every host, and cheaply.
var fixed = map[string]string{
	"LANG": "C.UTF-8", "TMPDIR": TempDir,
	// A declaration counts when it is written. Python must not try to write its cache, and prints its stacks on a signal.
	"PYTHONUNBUFFERED": "1", "PYTHONDONTWRITEBYTECODE": "1", "PYTHONFAULTHANDLER": "1",
	// Only stored plans of former engines keep this: see withPreemptionSignal in package trap.
	"GODEBUG": "asyncpreemptoff=1",
	// Only stored plans keep this too: see WithoutToolOptions.
	"JAVA_TOOL_OPTIONS": "-XX:+IgnoreUnrecognizedVMOptions -XX:-UsePerfData -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=30 " +
		"-XX:-BackgroundCompilation -XX:-UseDynamicNumberOfCompilerThreads",
	"UV_USE_IO_URING": "0",
}

// For returns the program of one process. Its variables are added to the environment, and replace ${NAME} in the
// arguments, the environment and the files.
func (t Template) For(variables map[string]string) (*Program, error) {
	t, account, err := t.inContainer()
	if err != nil {
		return nil, err
	}
	if len(t.Args) == 0 || t.Args[0] == "" {
		return nil, errors.New("the command is empty")
	}
	var pairs []string
	for _, name := range sorting.Keys(variables) {
		pairs = append(pairs, "${"+name+"}", variables[name])
	}
	if t.Verbatim {
		pairs = nil
	}
	expand := strings.NewReplacer(pairs...).Replace
	p := &Program{Patterns: t.Patterns, Container: t.Container, Account: account, View: t.View}
	for _, a := range t.Args {
		p.Args = append(p.Args, expand(a))
	}
	env, err := t.environment(variables, expand)
	if err != nil {
		return nil, err
	}
	searchPath, home := env["PATH"], env["HOME"]
	t.fixVariables(env)
	for _, name := range sorting.Keys(env) {
		p.Env = append(p.Env, name+"="+env[name])
	}
	if p.Args[0] == None {
		p.WorkDir = "/"
		return p, nil
	}
	if p.Files, err = t.files(expand); err != nil {
		return nil, err
	}
	if p.Container != nil {
		return p, p.locateInContainer()
	}
	if err := p.locate(expand(t.Dir), searchPath); err != nil {
		return nil, err
	}
	p.Exposed = exposed(slices.Concat(p.Args, p.Env, []string{p.Path, realPath(p.Path), p.Dir, "PATH=" + searchPath, "HOME=" + home}), p.Dir)
	for i, f := range p.Files {
		p.Files[i].Content = t.View.SimulatedText(f.Content)
	}
	if i := slices.IndexFunc(p.Files, p.replacesDirectory); i >= 0 {
		return nil, fmt.Errorf("the file %q is a directory", p.Files[i].Name)
	}
	return p, nil
}

// replacesDirectory reports whether the program would see a real directory where the file is to be.
func (p *Program) replacesDirectory(f File) bool {
	private := strings.HasPrefix(f.Name, TempDir+"/") || strings.HasPrefix(f.Name, "/dev/shm/")
	exposes := func(entry string) bool { return strings.HasPrefix(f.Name+"/", entry+"/") }
	if !path.IsAbs(f.Name) || private && !slices.ContainsFunc(p.Exposed, exposes) {
		return false
	}
	info, err := os.Stat(f.Name)
	return err == nil && info.IsDir()
}

var variableName = regexp.MustCompile(`^[^=\x00\s]+$`)

func (t Template) environment(variables map[string]string, expand func(string) string) (map[string]string, error) {
	env := maps.Clone(fixed)
	env["TZ"] = cmp.Or(t.TimeZone, "UTC0")
	maps.Copy(env, variables)
	entries := slices.Concat(inherited, t.Env)
	if t.Container != nil { // an image may have neither that locale nor that directory
		entries = t.Env
		delete(env, "LANG")
		delete(env, "TMPDIR")
	}
	for _, entry := range entries {
		name, value, given := strings.Cut(entry, "=")
		if !variableName.MatchString(name) {
			return nil, fmt.Errorf("%q is not a variable; write NAME=VALUE, or NAME for its value on this machine", entry)
		}
		if given {
			env[name] = expand(value)
		} else if value, set := os.LookupEnv(name); set {
			env[name] = value
		}
	}
	return env, nil
}

func (t Template) files(expand func(string) string) (all []File, err error) {
	for _, name := range sorting.Keys(t.Files) {
		clean := strings.TrimPrefix(path.Clean(expand(name)), DiskDir+"/")
		switch {
		case !path.IsAbs(clean) && (!filepath.IsLocal(clean) || clean == "."):
			return nil, fmt.Errorf("the file %q is not on the disk; give a path below %s, or an absolute one", name, DiskDir)
		case path.IsAbs(clean) && isSpecial(clean):
			return nil, fmt.Errorf("the file %q is one of the kernel's, and cannot be given", name)
		case clean == DiskDir:
			return nil, fmt.Errorf("the file %q is a directory", name)
		}
		all = append(all, File{clean, expand(t.Files[name])})
	}
	for _, f := range all {
		if i := slices.IndexFunc(all, func(o File) bool { return strings.HasPrefix(o.Name, f.Name+"/") }); i >= 0 {
			return nil, fmt.Errorf("the file %q is also the directory of %q", f.Name, all[i].Name)
		}
	}
	return all, nil
}

// OnDisk reports whether the name of an initial file, or an absolute directory, is in DiskDir.
func OnDisk(name string) bool {
	return !path.IsAbs(name) || strings.HasPrefix(path.Clean(name)+"/", DiskDir+"/")
}

// isSpecial reports whether a clean absolute path is where the simulated kernel has its own files.
func isSpecial(name string) bool {
	first, _, _ := strings.Cut(name[1:], "/")
	return first == "proc" || first == "sys" || first == "dev" && !strings.HasPrefix(name+"/", "/dev/shm/")
}

// setDirs starts the real process in the current directory if its working directory is no real one.
func (p *Program) setDirs(dir string) (err error) {
	if p.Dir, err = filepath.Abs(cmp.Or(dir, ".")); err != nil {
		return err
	}
	switch info, err := os.Stat(p.Dir); {
	case path.IsAbs(dir) && !isSpecial(p.Dir) && (OnDisk(dir) || errors.Is(err, os.ErrNotExist) || errors.Is(err, os.ErrPermission)):
		p.WorkDir = p.Dir
		p.Dir, err = os.Getwd()
		p.Dir = realPath(p.Dir)
		return err
	case err != nil || !info.IsDir():
		return fmt.Errorf("%s is not a directory", p.Dir)
	}
	p.Dir = realPath(p.Dir)
	p.WorkDir = p.Dir
	return nil
}

// ownFile returns the absolute path of a script among the initial files, or an empty one.
func (p *Program) ownFile(name string) string {
	if !path.IsAbs(name) {
		name = path.Join(p.WorkDir, name)
	}
	for _, f := range p.Files {
		if (f.Name == name || path.Join(DiskDir, f.Name) == name) && strings.HasPrefix(f.Content, "#!") {
			return name
		}
	}
	return ""
}

// locate finds the directory and the executable as a shell would.
func (p *Program) locate(dir, searchPath string) (err error) {
	if err := p.setDirs(dir); err != nil {
		return err
	}
	name, dirs := p.Args[0], filepath.SplitList(searchPath)
	if strings.Contains(name, "/") {
		dirs = []string{""}
	}
	for _, d := range dirs {
		if p.Path = p.ownFile(filepath.Join(d, name)); p.Path != "" {
			return nil
		}
		if p.Path = filepath.Join(d, name); !filepath.IsAbs(p.Path) {
			p.Path = filepath.Join(p.Dir, p.Path)
		}
		if _, err = exec.LookPath(p.Path); err == nil {
			return nil
		}
	}
	if len(dirs) == 1 && dirs[0] == "" {
		return fmt.Errorf("%s cannot be executed: %w", name, errors.Unwrap(err))
	}
	if _, err := os.Stat(filepath.Join(p.Dir, name)); err == nil {
		return fmt.Errorf("%s is not in PATH; write ./%[1]s, or put its interpreter before it", name)
	}
	if strings.Contains(name, " ") {
		return fmt.Errorf("%q is not in PATH; give the program and each of its arguments as a separate word", name)
	}
	return fmt.Errorf("%s is not in PATH", name)
}

func realPath(name string) string {
	if resolved, err := filepath.EvalSymlinks(name); err == nil {
		return resolved
	}
	return name
}

var inTemp = regexp.MustCompile(`(?:^|[^\w./-]|^-\w+)(` + TempDir + `/[^/\s:;,'"]+)`)

// namesInTemp returns what inTemp finds. Each run asks, and the pattern is slow, so it sees only some entries of a class path.
func namesInTemp(text string) (all []string) {
	for i, entry := range strings.Split(text, ":") {
		if !strings.Contains(entry, TempDir+"/") {
			continue
		}
		if i > 0 { // the pattern treats the beginning of the text differently
			entry = ":" + entry
		}
		for _, m := range inTemp.FindAllStringSubmatch(entry, -1) {
			all = append(all, m[1])
		}
	}
	return all
}

// exposed returns the entries of the host's /tmp that exist and that the texts name. The private /tmp hides all others,
// but a program must still find its own files if they are kept there.
func exposed(texts []string, dir string) (all []string) {
	if dir == TempDir { // any relative path may mean one
		entries, _ := os.ReadDir(dir)
		for _, e := range entries {
			all = append(all, path.Join(dir, e.Name()))
		}
		return all
	}
	add := func(name string) {
		if _, err := os.Lstat(name); err == nil && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	for _, text := range texts {
		if whole := filepath.Join(dir, text); strings.HasPrefix(text, "..") {
			text = whole
		}
		if rest, ok := strings.CutPrefix(text, TempDir+"/"); ok { // its name may have blanks
			first, _, _ := strings.Cut(rest, "/")
			add(TempDir + "/" + cmp.Or(first, "\x00"))
		}
		for _, name := range namesInTemp(text) {
			add(name)
		}
	}
	return all
}

// NeedsDisk reports whether the program has files or its working directory in DiskDir.
func (p *Program) NeedsDisk() bool {
	return OnDisk(p.WorkDir) || slices.ContainsFunc(p.Files, func(f File) bool { return OnDisk(f.Name) })
}
