package spec

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/container/compose"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// composeFile names Compose files, and says what they cannot. A name or a list stands for File alone.
type composeFile struct {
	File     names            `json:"file"`
	Profiles names            `json:"profiles,omitempty"`
	Clients  names            `json:"clients,omitempty"`
	Once     names            `json:"once,omitempty"`
	Without  names            `json:"without,omitempty"`
	Groups   map[string]names `json:"groups,omitempty"`
}

func (c *composeFile) UnmarshalJSON(b []byte) error {
	type fields composeFile
	if b[0] != '{' {
		b = fmt.Appendf(nil, `{"file": %s}`, b)
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if d.Decode((*fields)(c)) != nil || len(c.File) == 0 || slices.Contains(c.File, "") {
		return errors.New("it must be a file, a list of files, or a map with file and any of the lists profiles, clients, once and without, and the map groups")
	}
	return nil
}

// isCompose reports whether a text is a Compose file, and no scenario file.
func isCompose(text []byte) bool {
	var document yaml.Node
	if yaml.Unmarshal(text, &document) != nil || len(document.Content) == 0 || document.Content[0].Kind != yaml.MappingNode {
		return false
	}
	hasAny := func(keys ...string) bool {
		return slices.ContainsFunc(pairs(document.Content[0], 0), func(p pair) bool { return slices.Contains(keys, p.key.Value) })
	}
	return hasAny("services", "include") && !hasAny("roles", "like", "compose", "workload")
}

// readCompose reads a Compose file as the scenario file that only names it. That has no lines for messages to refer to.
func readCompose(name, dir string, added additions) (*scenarios.Scenario, *File, error) {
	withoutPlace := func(err error) error {
		if placed := new(jsonplace.Error); errors.As(err, &placed) {
			err = placed.Err
		}
		if inFile := new(composeError); errors.As(err, &inFile) {
			err = inFile.err
		}
		return err
	}
	s, f, err := read(fmt.Appendf(nil, `{"compose": %s}`, quoted(filepath.Base(name))), dir, nameOfComposeFile(name), added)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", name, withoutPlace(err))
	}
	for i, w := range f.warnings {
		f.warnings[i] = withoutPlace(w)
	}
	s.System.Compose.Bare = true
	return s, f, nil
}

// composeError is a mistake in the Compose files.
type composeError struct {
	files names
	err   error
}

func (e *composeError) Error() string { return strings.Join(e.files, ", ") + ": " + e.err.Error() }

// amendsGroup reports whether an entry of roles only adds to a role that the Compose file makes.
func (r role) amendsGroup() bool { return r.Command == nil && r.Image == "" }

func (f *File) composeOptions(images opened, dir string) compose.Options {
	c := f.Compose
	o := compose.Options{Profiles: c.Profiles, Clients: c.Clients, Once: c.Once, Without: c.Without, Groups: map[string][]string{}, Open: images.open}
	for _, file := range c.File {
		if !filepath.IsAbs(file) {
			file = filepath.Join(dir, file)
		}
		o.Files = append(o.Files, file)
	}
	for name, services := range c.Groups {
		o.Groups[name] = services
	}
	o.MaxServers = deploy.MaxServers
	o.Taken = []string{"localhost", driver.Role}
	for _, r := range f.Roles {
		if !r.amendsGroup() {
			o.Taken = append(o.Taken, r.Name)
		}
	}
	return o
}

// loadCompose makes a role of each group of services. Those that the file does not list come last, so that errors name the right entry.
func (f *File) loadCompose(images opened, dir string) (path string, err error) {
	if f.Compose == nil {
		return "", nil
	}
	f.project, err = compose.Load(f.composeOptions(images, dir))
	if err == nil {
		err = servicesFlaw(f.project)
	}
	if err != nil {
		return "compose", &composeError{f.Compose.File, err}
	}
	awaited := slices.Clone(f.Roles)
	for _, g := range f.project.Groups {
		i := slices.IndexFunc(f.Roles, func(r role) bool { return r.Name == g.Name && r.amendsGroup() })
		if i < 0 {
			i, f.Roles = len(f.Roles), append(f.Roles, role{Name: g.Name})
		}
		if field, err := f.Roles[i].become(g); err != nil {
			return fmt.Sprintf("roles[%d].%s", i, field), err
		}
		f.Roles[i].healthAwaited = g.HealthAwaited || slices.ContainsFunc(awaited, func(r role) bool { return slices.Contains(r.DependsOn, g.Name) })
	}
	if i := slices.IndexFunc(f.Roles, func(r role) bool { return r.amendsGroup() && r.containers == nil }); i >= 0 {
		known := strings.Join(f.composeSummary().Roles, ", ")
		return fmt.Sprintf("roles[%d].name", i), fmt.Errorf("%q has no command or image, and is not among the roles of the Compose file: %s", f.Roles[i].Name, known)
	}
	return "workload", f.aimWorkload()
}

// servicesFlaw finds the service that cannot run.
func servicesFlaw(p *compose.Project) error {
	for _, g := range p.Groups {
		for _, s := range g.Services {
			r := role{Name: g.Name, Command: s.Containers[0].Args, Disk: "ext4", roleImage: roleImage{containers: s.Containers}}
			if err := r.convert("").Validate(); err != nil {
				return fmt.Errorf("services.%s, its entrypoint or command: %w", s.Name, cmp.Or(errors.Unwrap(err), err))
			}
		}
	}
	return nil
}

// become completes a role with a group of services.
func (r *role) become(g *compose.Group) (field string, err error) {
	switch {
	case r.Count != nil:
		return "count", errors.New("the Compose file says how many there are")
	case r.Entrypoint != nil:
		return "entrypoint", errors.New("the Compose file says what a service runs")
	case r.Server && g.Kind != compose.Server:
		return "server", errors.New("the service is a client, or runs once")
	case r.Once && g.Kind != compose.Once:
		return "once", errors.New("list the service under compose.once")
	}
	r.containers = g.Containers()
	count := len(r.containers)
	r.Count = &count
	r.Server, r.Once = g.Kind == compose.Server, g.Kind == compose.Once
	r.Sequential = r.Sequential || g.Sequential
	r.DependsOn = slices.Concat(r.DependsOn, g.DependsOn)
	for _, v := range g.Volumes {
		r.Volumes = append(r.Volumes, deploy.Volume{Name: v.Name, Path: v.Path})
	}
	return "", nil
}

// roleOrService returns the process that a name stands for, or the zero role. Instance 0 is each process of the role.
func (f *File) roleOrService(name string) (r role, instance int) {
	isNamed := func(c *container.Spec) bool {
		return name != "" && slices.ContainsFunc(append([]string{c.Name, c.HostName}, c.Aliases...), func(own string) bool { return strings.EqualFold(own, name) })
	}
	for _, r := range f.Roles {
		if i := slices.IndexFunc(r.containers, isNamed); i >= 0 && slices.ContainsFunc(r.containers[i+1:], isNamed) {
			return r, 0
		} else if i >= 0 {
			return r, i + 1
		}
	}
	if i := slices.IndexFunc(f.Roles, func(r role) bool { return r.Name == name }); i >= 0 {
		return f.Roles[i], 0
	}
	return role{}, 0
}

// composeSummary returns nil without a Compose file.
func (f *File) composeSummary() *deploy.Compose {
	if f.project == nil {
		return nil
	}
	c := &deploy.Compose{Ignored: f.project.Ignored, Replicas: f.replicas, LikelyStore: f.project.LikelyStore()}
	for _, g := range f.project.Groups {
		c.Roles = append(c.Roles, g.Name)
	}
	return c
}

func (f *File) composeWarnings() (all []warning) {
	if f.project == nil {
		return nil
	}
	for _, text := range f.project.Warnings {
		all = append(all, warning{"compose", errors.New(text)})
	}
	return append(all, f.strangerWarnings()...)
}

func composeSchema() object {
	return object{"anyOf": []object{roleNames(), {"type": "object", "additionalProperties": false, "required": []string{"file"}, "properties": object{
		"file":     described("the Compose file, or several that are merged", roleNames()),
		"profiles": described("the profiles that are turned on", roleNames()),
		"clients":  described("the services that are clients; the others are servers", roleNames()),
		"once":     described("services that run once during the start, even if none waits for them", roleNames()),
		"without":  described("services that are left out", roleNames()),
		"groups":   described("roles, each with its services", object{"type": "object", "additionalProperties": roleNames()}),
	}}}}
}
