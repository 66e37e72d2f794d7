package compose

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"github.com/compose-spec/compose-go/v2/types"
)

// references are the words in the settings of a service that could be a host name or an address.
type references map[string]bool

func (r references) add(text string) {
	separates := func(c rune) bool {
		return !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune("-_.", c)
	}
	for word := range strings.FieldsFuncSeq(strings.ToLower(text), separates) {
		r[word] = true
	}
}

func (r references) has(name string) bool { return r[strings.ToLower(name)] }

// addFile skips what cannot be a configuration file, and what cannot be read.
func (r references) addFile(name string) {
	const maxSize = 256 << 10
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 || info.Size() > maxSize {
		return
	}
	content, _ := os.ReadFile(name)
	r.add(string(content))
}

// addMount adds a file, or the files directly in a small directory.
func (r references) addMount(source string) {
	const maxFiles = 100
	if info, err := os.Stat(source); err != nil || !info.IsDir() {
		r.addFile(source)
		return
	}
	entries, _ := os.ReadDir(source)
	for _, e := range entries[:min(len(entries), maxFiles)] {
		r.addFile(filepath.Join(source, e.Name()))
	}
}

func commandLine(s types.ServiceConfig) string {
	return strings.Join(slices.Concat(s.Entrypoint, s.Command), " ")
}

// settings returns the texts that the Compose file itself gives to the programs of a service.
func (c *converter) settings(s types.ServiceConfig) []string {
	texts := []string{commandLine(s)}
	if s.HealthCheck != nil {
		texts = append(texts, s.HealthCheck.Test...)
	}
	for _, f := range s.Configs {
		texts = append(texts, c.file.Configs[f.Source].Content)
	}
	return slices.AppendSeq(texts, maps.Values(s.Environment.ToMapping()))
}

// referencesOf leaves out the project's own directory: the Compose file there names everything.
func (c *converter) referencesOf(s types.ServiceConfig) references {
	r := references{}
	for _, text := range c.settings(s) {
		r.add(text)
	}
	for _, f := range s.Configs {
		r.addFile(c.file.Configs[f.Source].File)
	}
	for _, v := range s.Volumes {
		if v.Type == types.VolumeTypeBind && filepath.Clean(v.Source) != c.file.WorkingDir {
			r.addMount(v.Source)
		}
	}
	return r
}

// refersTo reports whether the settings of a service have a host name of another.
func (s *Service) refersTo(other *Service) bool {
	first := other.Containers[0]
	return s.references.has(first.HostName) || slices.ContainsFunc(first.Aliases, s.references.has)
}

// isRelated reports whether two services of one program seem to hold the same data, unlike the databases of two applications.
func (s *Service) isRelated(other *Service) bool {
	return isSameStem(s.Name, other.Name) || s.refersTo(other) || other.refersTo(s)
}
