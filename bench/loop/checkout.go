package main

import (
	"cmp"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

//go:embed testdata
var testdata embed.FS

// checkout is one version of zoobreak, and a user's module that depends on it.
type checkout struct {
	source   string
	module   string // it also holds the binaries, and a directory for each run
	mistakes string // the source file that lists those of the module's recipes
}

func newCheckout(source, module string, recipes fs.FS) (*checkout, error) {
	source, err := filepath.Abs(source)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(os.CopyFS(module, testdata), os.CopyFS(filepath.Join(module, "recipes"), recipes)); err != nil {
		return nil, err
	}
	for _, name := range []string{"go.mod", "go.sum"} {
		data, err := os.ReadFile(filepath.Join(source, "bench", name))
		if err := cmp.Or(err, os.WriteFile(filepath.Join(module, name), data, 0o666)); err != nil {
			return nil, err
		}
	}
	mistakes, err := fs.ReadFile(recipes, "coord/mistakes.go")
	if err != nil {
		return nil, err
	}
	_, err = command{dir: module}.run("go", "mod", "edit", "-replace", "github.com/zoobreak/zoobreak="+source)
	return &checkout{source, module, string(mistakes)}, err
}

// extract writes the files of a commit of the repository in which the newer checkout is.
func extract(commit, dir string) error {
	if err := os.Mkdir(dir, 0o777); err != nil {
		return err
	}
	_, err := command{dir: *afterFlag}.run("git", "archive", "--output", dir+".tar", commit)
	if err == nil {
		_, err = command{dir: dir}.run("tar", "-xf", dir+".tar")
	}
	return err
}

// program is a package that is built and run.
type program string

const (
	zoobreak     program = "./cmd/zoobreak"
	lockTest     program = "./testdata"
	correctTest  program = "./testdata/correct"
	recipesTest  program = "./recipes/coord"
	servicesTest program = "./recipes/services"
)

func (c *checkout) binary(p program) string {
	return filepath.Join(c.module, "bin", filepath.Base(string(p)))
}

func (c *checkout) build(p program, output string, env ...string) (sample, error) {
	if p == zoobreak {
		return command{dir: c.source, env: env}.run("go", "build", "-o", output, string(p))
	}
	return command{dir: c.module, env: env}.run("go", "test", "-c", "-o", output, string(p))
}

// prepare builds a program if that is not done yet, and returns an empty directory, in which it finds no saved plan.
func (c *checkout) prepare(p program) (dir string, err error) {
	if _, err := os.Stat(c.binary(p)); err != nil {
		if _, err := c.build(p, c.binary(p)); err != nil {
			return "", err
		}
	}
	return os.MkdirTemp(c.module, "run")
}

// command says where a process runs, and how it must end.
type command struct {
	dir  string
	env  []string
	exit int
}

// offline precedes a command that gets only a loopback network.
var offline = []string{"unshare", "--map-root-user", "--net", "sh", "-c", `ip link set lo up && exec "$@"`, "sh"}

// anyExit accepts every exit code, which the sample then has.
const anyExit = -1

// run returns the processor time and the memory of a process and all its descendants.
func (c command) run(args ...string) (sample, error) {
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir = c.dir
	cmd.Env = append(cmd.Environ(), c.env...)
	stop := watchMemory()
	output, err := cmd.CombinedOutput()
	state, memory := cmd.ProcessState, stop()
	if state == nil {
		return sample{}, err
	}
	if c.exit != anyExit && state.ExitCode() != c.exit {
		return sample{}, fmt.Errorf("%s: %v, not %d\n%s", strings.Join(args, " "), state, c.exit, output)
	}
	cpu := state.UserTime() + state.SystemTime() + awaitOrphans()
	return sample{CPU: cpu.Seconds(), Memory: memory, Exit: state.ExitCode(), output: output}, nil
}

// hunt runs a process that must report one finding, and also returns the directory of that.
func (c command) hunt(args ...string) (s sample, finding string, err error) {
	c.exit = 1
	if s, err = c.run(args...); err != nil {
		return s, "", err
	}
	files, _ := filepath.Glob(filepath.Join(c.dir, "zoobreak-out", "*", "finding.json")) // the pattern is valid
	if len(files) != 1 {
		return s, "", fmt.Errorf("%s has reported %d findings, not 1", strings.Join(args, " "), len(files))
	}
	s, err = readJSON(files[0], s)
	return s, filepath.Dir(files[0]), err
}

// sample is the result of one case with one checkout.
type sample struct {
	CPU    float64 `json:"cpu_seconds"`
	Memory int     `json:"peak_mib,omitempty"`
	Plan   *size   `json:"shrunk_to,omitempty"` // as finding.json has it; nil without a finding
	Exit   int     `json:"exit_code,omitempty"`

	output []byte
}

type size struct {
	Faults  int `json:"faults"`
	Ops     int `json:"ops"`
	Clients int `json:"clients"`
}

func (s *size) String() string { return fmt.Sprintf("%d/%d/%d", s.Faults, s.Ops, s.Clients) }

// exceeds reports whether s is larger in any part.
func (s *size) exceeds(other *size) bool {
	return s.Faults > other.Faults || s.Ops > other.Ops || s.Clients > other.Clients
}
