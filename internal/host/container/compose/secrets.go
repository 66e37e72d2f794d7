package compose

import (
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
)

// variables has the values that have been interpolated into the files. Any may be a secret.
type variables map[string]bool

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
				v[value] = true
			}
			return value, isSet
		})
	}
}

func (v variables) areIn(text string) bool {
	for value := range v {
		if strings.Contains(text, value) {
			return true
		}
	}
	return false
}

// mayKnowSecrets reports whether a service gets a value that is not written in the Compose file.
func (c *converter) mayKnowSecrets(s types.ServiceConfig) bool {
	for name, value := range s.Environment.ToMapping() {
		if value != "" && value == c.file.Environment[name] {
			return true
		}
	}
	for _, f := range s.EnvFiles {
		if _, err := os.Stat(f.Path); err == nil { // it may be optional
			return true
		}
	}
	for _, f := range s.Configs {
		if c.file.Configs[f.Source].Environment != "" {
			return true
		}
	}
	return len(s.Secrets) > 0 || slices.ContainsFunc(c.settings(s), c.taken.areIn)
}
