package compose

import (
	"cmp"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
)

// variables has the values that have been interpolated into the files. Any may be a secret.
type variables map[secret.Value]bool

// watch makes a loader note them. It wraps Substitute, because an included file gets a LookupValue of its own.
func (v variables) watch(o *loader.Options) {
	if o.Interpolate == nil { // these options only find the files
		return
	}
	substitute := o.Interpolate.Substitute
	o.Interpolate.Substitute = func(text string, lookUp template.Mapping) (string, error) {
		return substitute(text, func(name string) (string, bool) {
			value, isSet := lookUp(name)
			if value != "" && name != "COMPOSE_PROJECT_NAME" {
				v[secret.Value{Name: name, Text: value}] = true
			}
			return value, isSet
		})
	}
}

// secretsOf returns the values that a service gets, and that are not written in the Compose file. Their order is arbitrary.
func (c *converter) secretsOf(s types.ServiceConfig) (all []secret.Value) {
	envFiles := envFilesOf(s)
	for name, value := range s.Environment.ToMapping() {
		if value != "" && (value == c.file.Environment[name] || strings.Contains(envFiles, name)) {
			all = append(all, secret.Value{Name: name, Text: value})
		}
	}
	settings := c.settings(s)
	for v := range c.taken {
		if slices.ContainsFunc(settings, func(text string) bool { return strings.Contains(text, v.Text) }) {
			all = append(all, v)
		}
	}
	for _, f := range s.Configs {
		if name := c.file.Configs[f.Source].Environment; name != "" {
			all = append(all, secret.Value{Name: name, Text: c.file.Environment[name]})
		}
	}
	for _, use := range s.Secrets {
		f := c.file.Secrets[use.Source]
		content, _ := os.ReadFile(f.File) // mountFile reports one that is missing
		all = append(all, secret.Value{Text: cmp.Or(string(content), f.Content, c.file.Environment[f.Environment]), Source: secret.Declared})
	}
	return all
}

// envFilesOf returns the text of a service's env files. The loader has merged them into its environment, and does not say
// which variables they gave, so each one whose name occurs in them counts.
func envFilesOf(s types.ServiceConfig) (text string) {
	for _, f := range s.EnvFiles {
		content, _ := os.ReadFile(f.Path) // it may be optional
		text += string(content)
	}
	return text
}
