package spec

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// previous is the version of a role that is in production today. What it leaves out is as in the role.
type previous struct {
	Command    words              `json:"command,omitempty"`
	Image      string             `json:"image,omitempty"`
	Entrypoint words              `json:"entrypoint,omitempty"`
	Env        environment        `json:"env,omitempty"`
	Dir        string             `json:"dir,omitempty"`
	Files      map[string]literal `json:"files,omitempty"`
	Init       words              `json:"init,omitempty"`

	containers container.Group
}

var previousFields = []string{"command", "image", "entrypoint", "env", "dir", "files", "init"}

// UnmarshalJSON takes a command, or a mapping.
func (p *previous) UnmarshalJSON(b []byte) error {
	var given map[string]json.RawMessage
	if json.Unmarshal(b, &given) != nil {
		return p.Command.UnmarshalJSON(b)
	}
	known := strings.Join(previousFields, ", ")
	if len(given) == 0 {
		return errors.New("it needs a command, or some of: " + known)
	}
	fields := []any{&p.Command, &p.Image, &p.Entrypoint, &p.Env, &p.Dir, &p.Files, &p.Init}
	for _, name := range sorting.Keys(given) {
		i := slices.Index(previousFields, name)
		if i < 0 {
			return fmt.Errorf("%q is not among its fields: %s; all else is as in the role", name, known)
		}
		if err := json.Unmarshal(given[name], fields[i]); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// onPrevious returns the role as its previous version has it.
func (r role) onPrevious() role {
	p := r.Previous
	r.Previous, r.Env, r.Files = nil, overlaid(r.Env, p.Env), overlaid(r.Files, p.Files)
	if p.Init != nil {
		r.Init = p.Init
	}
	switch {
	case p.containers != nil:
		r.containers, r.Command = p.containers, p.containers[0].Args
		return r
	case p.Command != nil:
		r.Command = p.Command
	}
	r.Dir = cmp.Or(p.Dir, r.Dir)
	return r
}

func overlaid[M ~map[string]V, V any](below, above M) M {
	all := M{}
	maps.Copy(all, below)
	maps.Copy(all, above)
	return all
}

// loadPrevious follows loadImage, and gives the previous version a container for each of the role's.
func (r *role) loadPrevious(images opened, dir string) error {
	p := r.Previous
	switch {
	case p == nil:
		return nil
	case r.containers == nil && (p.Image != "" || p.Entrypoint != nil):
		return errors.New("it can have an image or an entrypoint only if the role has an image too")
	}
	for _, own := range r.containers {
		c, err := p.containerLike(*own, images, dir)
		if err == nil && (p.Command != nil || p.Entrypoint != nil) {
			entrypoint := p.Entrypoint
			if entrypoint == nil {
				entrypoint = r.Entrypoint
			}
			err = c.SetCommand(entrypoint, p.Command)
		}
		if err != nil {
			return err
		}
		if path.IsAbs(p.Dir) {
			c.WorkDir = "/"
		}
		c.WorkDir = path.Join(c.WorkDir, p.Dir)
		p.containers = append(p.containers, c)
	}
	return nil
}

func (p *previous) containerLike(own container.Spec, images opened, dir string) (*container.Spec, error) {
	if p.Image == "" {
		return &own, nil
	}
	m, err := images.open(p.Image, dir, false)
	if err != nil {
		return nil, err
	}
	return own.WithImage(m)
}

// previousFlaw says why the previous version of a role cannot run, or be upgraded.
func (r role) previousFlaw(dir string) error {
	switch {
	case r.Previous == nil:
		return nil
	case r.Once:
		return errors.New("a role that runs once is not upgraded: it runs before the previous version of the others starts")
	case !r.Server && r.convert(dir).FinishesByDefault():
		return errors.New("a program that must finish cannot be upgraded, because a restart would begin it again")
	}
	old := r.onPrevious()
	if _, err := old.oversized(); err != nil {
		return err
	}
	if err := old.convert(dir).Validate(); err != nil {
		return cmp.Or(adviceOnCommand(old.Command, err), errors.Unwrap(err), err)
	}
	return stepFlaw(old, old.Init, dir)
}

func previousSchema() object {
	mapping := object{"type": "object", "additionalProperties": false, "minProperties": 1, "properties": object{
		"command": command(), "image": text(), "entrypoint": command(), "env": object{"type": []string{"object", "array"}},
		"dir": text(), "files": object{"type": "object", "additionalProperties": literalSchema()}, "init": command(),
	}}
	return object{"anyOf": []object{command(), mapping}}
}
