package compose

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/sirupsen/logrus"

	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// Options are what a scenario file says about a Compose file. The lists name services.
type Options struct {
	Files    []string // absolute; a later one overrides an earlier one
	Profiles []string

	Clients, Once, Without []string
	Groups                 map[string][]string // by the name of the role
	Taken                  []string            // the names of other roles
	MaxServers             int                 // how many containers may be servers; 0: any number

	// Open returns an image. One that is local must not be pulled.
	Open func(reference, dir string, local bool) (*container.Image, error)
}

// Project is a Compose file as roles.
type Project struct {
	Groups   []*Group
	Ignored  []string // the keys that have no effect, sorted
	Warnings []string
}

// Load reads the files, with the variables of this process and of .env, and opens their images.
func Load(o Options) (*Project, error) {
	taken := variables{}
	var file *types.Project
	var err error
	warnings := captureLog(func() { file, err = parse(o, taken) })
	if err != nil {
		return nil, shortened(err)
	}
	if err := o.checkNames(file); err != nil {
		return nil, err
	}
	c := &converter{options: o, file: file, taken: taken, references: map[string]references{}, ignored: map[string]bool{}}
	c.warnings = append(warnings, unreadOverrides(o.Files)...)
	services, err := c.convert()
	if err != nil {
		return nil, err
	}
	groups, err := group(services, o)
	if err != nil {
		return nil, err
	}
	return &Project{Groups: groups, Ignored: sorting.Keys(c.ignored), Warnings: c.warnings}, nil
}

func parse(o Options, taken variables) (*types.Project, error) {
	options, err := cli.NewProjectOptions(o.Files,
		cli.WithOsEnv, cli.WithEnvFiles(), admitSizes, cli.WithDotEnv, cli.WithDefaultProfiles(o.Profiles...),
		cli.WithLoadOptions(taken.watch), cli.WithoutEnvironmentResolution, nameAnyDirectory)
	if err != nil {
		return nil, err
	}
	file, err := loadProject(options)
	if err != nil {
		return nil, err
	}
	for name, s := range file.Services {
		if slices.Contains(o.Without, name) { // its env_file need not exist
			s.EnvFiles = nil
			file.Services[name] = s
		}
		for _, f := range s.EnvFiles {
			if err := memlimit.Admit(f.Path); err != nil {
				return nil, err
			}
		}
	}
	return file.WithServicesEnvironmentResolved(false)
}

// shortened returns the start of an error of compose-go as one line. The whole may list every line of the file.
func shortened(err error) error {
	lines := strings.Split(err.Error(), "\n")
	start := strings.Join(lines[:min(len(lines), 2)], " ")
	return fmt.Errorf("%.400s", strings.Join(strings.Fields(start), " "))
}

// nameAnyDirectory names a project whose directory has no character that Compose allows in a name.
func nameAnyDirectory(o *cli.ProjectOptions) error {
	dir, err := o.GetWorkingDir()
	if loader.NormalizeProjectName(filepath.Base(dir)) == "" && o.Environment["COMPOSE_PROJECT_NAME"] == "" {
		o.Name = "default"
	}
	return err
}

// logInUse guards logrus's global logger, to which compose-go writes its warnings.
var logInUse sync.Mutex

// captureLog returns what f has logged, sorted.
func captureLog(f func()) []string {
	logInUse.Lock()
	defer logInUse.Unlock()
	log, logged := logrus.StandardLogger(), messages{}
	defer log.SetOutput(log.Out)
	defer log.ReplaceHooks(log.ReplaceHooks(logrus.LevelHooks{logrus.WarnLevel: {logged}}))
	log.SetOutput(io.Discard)
	f()
	return sorting.Keys(logged)
}

// messages implements logrus.Hook.
type messages map[string]bool

func (messages) Levels() []logrus.Level { return []logrus.Level{logrus.WarnLevel} }

func (m messages) Fire(e *logrus.Entry) error {
	if !strings.Contains(e.Message, "`version` is obsolete") { // most files have it, and it changes nothing
		m[e.Message] = true
	}
	return nil
}

// unreadOverrides warns of the file that Compose merges only if it is given no file name.
func unreadOverrides(files []string) (warnings []string) {
	for _, extension := range []string{".yaml", ".yml"} {
		override := strings.TrimSuffix(files[0], filepath.Ext(files[0])) + ".override" + extension
		if _, err := os.Stat(override); err == nil && len(files) == 1 {
			warnings = append(warnings, fmt.Sprintf("%s is not read; to merge it, write compose: [%s, %[1]s] in a scenario file", filepath.Base(override), filepath.Base(files[0])))
		}
	}
	return warnings
}

func (o Options) checkNames(file *types.Project) error {
	lists := map[string][]string{"clients": o.Clients, "once": o.Once, "without": o.Without}
	for name, services := range o.Groups {
		lists["groups."+name] = services
	}
	for _, key := range sorting.Keys(lists) {
		for _, name := range lists[key] {
			_, exists := file.Services[name]
			_, isDisabled := file.DisabledServices[name] // by its profile
			if !exists && !(isDisabled && key == "without") {
				return fmt.Errorf("%s has %q, which is not among the services: %s", key, name, strings.Join(file.ServiceNames(), ", "))
			}
		}
	}
	return nil
}
