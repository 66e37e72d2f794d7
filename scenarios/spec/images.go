package spec

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/container/compose"
	"github.com/zoobreak/zoobreak/sim/host/container/store"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// images is what a file says about container images as a whole.
type images struct {
	Compose *composeFile `json:"compose,omitempty"`
	Image   string       `json:"image,omitempty"` // of the commands that belong to no role

	tools    container.Group // for those commands
	project  *compose.Project
	replicas []string // the roles that the workload calls besides its own
}

// roleImage is the same for a role.
type roleImage struct {
	Image      string `json:"image,omitempty"`
	Entrypoint words  `json:"entrypoint,omitempty"`

	containers    container.Group
	healthAwaited bool
	asksForDisk   bool // the file says disk; a container has one anyway
}

// toolsDir is where those commands find the directory of the scenario file, and start.
const toolsDir = "/scenario"

// tool returns a role for one of those commands.
func (f *File) tool(command words) role {
	return role{Command: command, roleImage: roleImage{containers: f.tools}}
}

// opened has the images of one file, so that each is looked for once.
type opened map[[2]string]*container.Image

func (o opened) open(reference, dir string, local bool) (*container.Image, error) {
	key := [2]string{reference, dir}
	if m := o[key]; m != nil {
		return m, nil
	}
	s, err := store.Default()
	if err = cmp.Or(trap.Available(), err); err != nil {
		return nil, err
	}
	if local {
		s.Pull = store.Never
	}
	o[key], err = s.Open(reference, dir)
	return o[key], err
}

func (o opened) container(reference, dir string) (*container.Spec, error) {
	m, err := o.open(reference, dir, false)
	if err != nil {
		return nil, err
	}
	return container.New(m)
}

// loadImages gives the roles their containers, and adds those of a Compose file. Dir is that of the file.
func (f *File) loadImages(dir string) (path string, err error) {
	if dir, err = filepath.Abs(dir); err != nil {
		return "", err
	}
	images := opened{}
	if path, err := f.loadCompose(images, dir); err != nil {
		return path, err
	}
	for i := range f.Roles {
		if field, err := f.Roles[i].loadImage(images, dir); err != nil {
			return fmt.Sprintf("roles[%d].%s", i, field), err
		}
		if err := f.Roles[i].loadPrevious(images, dir); err != nil {
			return fmt.Sprintf("roles[%d].previous", i), err
		}
	}
	if len(f.Roles) == 0 && f.Image != "" {
		return "image", errors.New("it needs roles")
	} else if len(f.Roles) == 0 {
		return "", nil
	}
	f.tools, err = f.toolsIn(f.Image, images, dir)
	if err != nil || f.Workload == nil || f.Workload.hasBuiltInCalls() {
		return "image", err
	}
	f.Workload.containers, err = f.toolsIn(cmp.Or(f.Workload.Image, f.Image), images, dir)
	return "workload.image", err
}

// keepImages takes what loadImages has made from another reading of the same text.
func (f *File) keepImages(loaded *File) {
	f.images, f.Roles, f.Workload = loaded.images, loaded.Roles, loaded.Workload
	if f.Workload != nil { // base has added its role
		f.Roles = f.Roles[:len(f.Roles)-1]
	}
}

// toolsIn returns the container for commands. With the name of a service or a role it has that one's variables and mounts too.
func (f *File) toolsIn(name string, images opened, dir string) (tools container.Group, err error) {
	if name == "" {
		return nil, nil
	}
	var c *container.Spec
	if r, instance := f.roleOrService(name); r.containers != nil {
		c = r.containers.Of(instance).ForCommands()
		addVariables(c, r.convert(dir).Command.Env)
	} else if c, err = images.container(name, dir); err != nil {
		return nil, err
	}
	c.Name, c.HostName, c.WorkDir = "", "", toolsDir
	err = c.Mount(dir, toolsDir)
	return container.Group{c.ForCommands()}, err
}

// addVariables takes those of a role. A name alone stands for its value on this machine, which may be a secret.
func addVariables(c *container.Spec, env []string) {
	c.Env = slices.Clone(c.Env)
	for _, entry := range env {
		if strings.Contains(entry, "=") {
			c.Env = append(c.Env, entry)
		} else if value, isSet := os.LookupEnv(entry); isSet {
			c.Env = append(c.Env, entry+"="+value)
			c.Secrets = slices.Concat(c.Secrets, secret.FromEnvironment([]string{entry}))
		}
	}
}

func (r *role) loadImage(images opened, dir string) (field string, err error) {
	if r.Image == "" && r.containers == nil {
		return r.needsImage()
	}
	if r.containers == nil {
		c, err := images.container(r.Image, dir)
		if err == nil {
			err = c.SetCommand(r.Entrypoint, r.Command)
		}
		if err != nil {
			return "image", err
		}
		r.containers, r.healthAwaited = container.Group{c}, true
	}
	for _, c := range r.containers {
		if field, err := r.adapt(c, dir); err != nil {
			return field, err
		}
	}
	r.asksForDisk = r.Disk != ""
	r.Command, r.Disk = r.containers[0].Args, cmp.Or(r.Disk, "ext4")
	r.Dir, r.Volumes = "", slices.DeleteFunc(r.Volumes, isBind) // the containers have them now
	return "", nil
}

// needsImage finds the field that makes no sense without one.
func (r *role) needsImage() (field string, err error) {
	switch bind := slices.IndexFunc(r.Volumes, isBind); {
	case r.Entrypoint != nil:
		return "entrypoint", errors.New("it needs an image; without one, put it at the start of command")
	case r.User != "" && r.User != root:
		return "user", errors.New("it can only be root without an image; leave it out for any other user, because by default a program is an ordinary user that owns its files")
	case bind >= 0:
		v := r.Volumes[bind]
		return "volumes", fmt.Errorf("%q mounts files of this machine, which every program without an image sees anyway; a volume is an empty directory that roles share", v.Name+":"+v.Path)
	}
	return "", nil
}

// adapt applies the fields of a role to one of its containers.
func (r *role) adapt(c *container.Spec, dir string) (field string, err error) {
	c.User = cmp.Or(string(r.User), c.User)
	if path.IsAbs(r.Dir) {
		c.WorkDir = "/"
	}
	c.WorkDir = path.Join(c.WorkDir, r.Dir)
	if r.Ready != nil || r.Once {
		c.Health, c.MayFinish = nil, false
	}
	sorting.Stable(r.Volumes, func(a, b deploy.Volume) int { return cmp.Compare(len(a.Path), len(b.Path)) })
	for i, v := range r.Volumes {
		r.Volumes[i].Path, err = c.MountPoint(v.Path)
		if err == nil && isBind(v) {
			err = mountExisting(c, v, dir)
		}
		if err != nil {
			return "volumes", err
		}
	}
	_, err = c.Account()
	return "user", err
}

func isBind(v deploy.Volume) bool { return v.Bind }

func mountExisting(c *container.Spec, v deploy.Volume, dir string) error {
	source := v.Name
	if rest, ok := strings.CutPrefix(source, "~/"); ok {
		source = filepath.Join(os.Getenv("HOME"), rest)
	} else if !filepath.IsAbs(source) {
		source = filepath.Join(dir, source)
	}
	if _, err := os.Stat(source); err != nil {
		return err
	}
	at, _ := c.MountPoint(v.Path) // Mount reports its error
	c.ReadOnly[at] = v.ReadOnly
	return c.Mount(source, v.Path)
}
