package spec

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
)

// defaultName is the name of a scenario with roles that states none.
type defaultName struct {
	name string
	// former is the name that the file shared with others up to engine 13, or empty. Stored plans have it.
	former string
}

// The names of a scenario that has no file, and of a Compose file with one of the standard names.
const unnamed, composeName = "programs", "compose"

var (
	plainName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*$`)
	notPlain  = regexp.MustCompile(`[^a-z0-9]+`)
)

func stemOf(file string) string { return strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)) }

// nameOfFile returns the file's own name if that is valid and free. Otherwise a hash of it keeps different files apart.
func nameOfFile(file string) defaultName {
	const maxKept = 60
	stem := stemOf(file)
	if plainName.MatchString(stem) && !builtInNames()[stem] {
		return defaultName{name: stem}
	}
	kept := notPlain.ReplaceAllString(strings.ToLower(stem), "-")
	kept = strings.Trim(kept[:min(len(kept), maxKept)], "-")
	return defaultName{fmt.Sprintf("%s-%.3x", cmp.Or(kept, unnamed), sha256.Sum256([]byte(stem))), unnamed}
}

func nameOfComposeFile(file string) defaultName {
	if slices.Contains([]string{"compose", "docker-compose"}, stemOf(file)) {
		return defaultName{name: composeName}
	}
	return defaultName{nameOfFile(file).name, composeName}
}

// DeclaredName returns the name of a file's scenario, or "" if it cannot be read. It does not build the scenario, whose programs
// may not be installed.
func DeclaredName(file string) string {
	var header struct{ Name string }
	text, err := memlimit.ReadFile(file)
	switch {
	case err != nil || yaml.Unmarshal(text, &header) != nil:
		return ""
	case isCompose(text):
		return nameOfComposeFile(file).name
	}
	return cmp.Or(header.Name, nameOfFile(file).name)
}
