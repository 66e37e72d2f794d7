package program

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// defaultPath is Docker's.
const defaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// lentDir has the files that zoobreak adds to a container.
const lentDir = "/.zoobreak"

// inContainer returns the template with what its container says. The role's own variables and files win.
func (t Template) inContainer() (Template, container.Account, error) {
	c := t.Container
	if c == nil {
		return t, container.Account{}, nil
	}
	if c.Args != nil {
		t.Args = c.Args
	}
	account, err := c.Account()
	hasNoValue := func(entry string) bool { return !strings.Contains(entry, "=") } // an image must not ask for this machine's
	t.Env = slices.Concat([]string{"PATH=" + defaultPath, "HOME=" + account.Home}, slices.DeleteFunc(slices.Clone(c.Env), hasNoValue), t.Env)
	files := map[string]string{}
	maps.Copy(files, c.Files)
	maps.Copy(files, t.Files)
	t.Files = files
	return t, account, err
}

// locateInContainer is locate for a program that has one.
func (p *Program) locateInContainer() error {
	c, name := p.Container, p.Args[0]
	p.Dir, p.WorkDir = c.Image.Dir, c.WorkDir
	for _, f := range p.Files {
		if info, err := os.Stat(p.resolve(f.Name)); err == nil && info.IsDir() && path.IsAbs(f.Name) {
			return fmt.Errorf("the file %q is a directory", f.Name)
		}
	}
	p.Path = p.lookInContainer(name)
	if p.Path == "" {
		p.lookBelowVolumes(name)
	}
	switch {
	case p.Path != "":
		return nil
	case (name == "sh" || name == "bash") && c.Args == nil:
		return p.borrowShell()
	case name == "sh":
		return fmt.Errorf("the image %s has no shell; write the command as a list of arguments", c.Image.Name)
	case !strings.Contains(name, "/"):
		return fmt.Errorf("%s is not in the PATH of the image %s", name, c.Image.Name)
	case ownfiles.Exists(p.resolve(name)):
		return fmt.Errorf("%s is not executable; use chmod +x on it", name)
	}
	return fmt.Errorf("%s is neither in the image %s nor in a bind mount", name, c.Image.Name)
}

// Candidates returns the absolute paths at which a shell would look for a command.
func (p *Program) Candidates(name string) (all []string) {
	if strings.Contains(name, "/") {
		return []string{p.inWorkDir(name)}
	}
	for dir := range strings.SplitSeq(p.variable("PATH"), ":") {
		all = append(all, p.inWorkDir(path.Join(dir, name)))
	}
	return all
}

func (p *Program) inWorkDir(name string) string {
	if path.IsAbs(name) {
		return name
	}
	return path.Join(p.WorkDir, name)
}

// lookInContainer returns the path of a command, or "".
func (p *Program) lookInContainer(name string) string {
	for _, candidate := range p.Candidates(name) {
		info, err := os.Stat(p.resolve(candidate))
		if err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0 || p.ownFile(candidate) != "" {
			return candidate
		}
	}
	return ""
}

// lookBelowVolumes finds a command in a bind mount where a VOLUME of the image covers it, and then leaves the volumes out.
// Docker would not start such a container, but scenarios that were written for engine 7 rely on it.
func (p *Program) lookBelowVolumes(name string) {
	uncovered, spec := *p, *p.Container
	spec.Binds = spec.Basic().Binds
	uncovered.Container = &spec
	uncovered.Path = uncovered.lookInContainer(name)
	if uncovered.Path != "" {
		*p = uncovered
	}
}

// borrowShell runs a command line of the scenario file with this machine's bash, in an image that lacks the shell.
func (p *Program) borrowShell() error {
	bash, _ := exec.LookPath("bash")
	f, err := os.Open(cmp.Or(bash, "/bin/bash"))
	if err != nil {
		return fmt.Errorf("the image %s has no %s, and this machine has no bash", p.Container.Image.Name, p.Args[0])
	}
	defer f.Close()
	loader, err := container.LoaderOf(f)
	if err != nil {
		return fmt.Errorf("%s: %w", f.Name(), err)
	}
	p.Args[0] = p.lend(f.Name(), p.Args[0])
	if loader.Path != "" { // its libraries are beside its loader
		dir, name := filepath.Split(realPath(loader.Path))
		libraries := p.lend(dir, "lib")
		p.Args = slices.Insert(p.Args, 0, path.Join(libraries, name), "--library-path", libraries)
	}
	p.Path = p.Args[0]
	return nil
}

// lend shows a real file to this program alone, and returns its path in the container.
func (p *Program) lend(file, name string) string {
	own, at := *p.Container, path.Join(lentDir, name)
	own.Binds = append(slices.Clip(own.Binds), container.Bind{Source: realPath(file), Target: at})
	p.Container = &own
	return at
}

// identifyMounted is Identify for a container. The image's digest covers all but the bind mounts.
func (p *Program) identifyMounted(names []string) (all []FileSum) {
	for _, b := range p.Container.Binds {
		names = append(names, b.Target)
	}
	for _, name := range names {
		file, isBound := p.Container.Find(p.inWorkDir(name))
		if !isBound {
			continue
		}
		if sum, ok := sumOf(file); ok && !slices.Contains(all, FileSum{filepath.Base(file), sum}) {
			all = append(all, FileSum{filepath.Base(file), sum})
		}
	}
	return all
}
