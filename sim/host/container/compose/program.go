package compose

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

// Which program a service runs is a guess from its command line. That is why the roles are printed, and can be changed.

var (
	// launcher matches the programs that run another, which one of their arguments names.
	launcher = regexp.MustCompile(`^((ba|da|a)?sh|env|exec|run|tini|dumb-init|.*entrypoint.*|` +
		`python[\d.]*|uv|poetry|pipenv|gunicorn|uvicorn|node|npm|npx|pnpm|yarn|java|ruby|bundle|php|perl|dotnet)$`)
	shell      = regexp.MustCompile(`^(ba|da|a)?sh$`)
	subcommand = regexp.MustCompile(`^[a-z][a-z-]*$`)
	// separator matches what stands between two commands of a script.
	separator = regexp.MustCompile(`&&|;\s|[^\\]\n\s*\S`)
)

// modes are the options that make another kind of server of Redis, MongoDB, Consul and Nomad.
var modes = []string{"--sentinel", "--configsvr", "-server"}

// programOf returns a text that is equal for the members of a cluster: it has their program, but not their names and numbers.
func programOf(spec *container.Spec, service string) string {
	args := ownArguments(spec)
	line := strings.Join(args, " ")
	words := strings.Fields(line)
	isShell := func(arg string) bool { return shell.MatchString(path.Base(arg)) }
	if slices.ContainsFunc(spec.Args, isShell) && separator.MatchString(line) { // a script may begin with anything, so all of it counts
		line = strings.Join(slices.DeleteFunc(words, func(w string) bool { return isSameStem(w, service) }), " ")
		return digits.ReplaceAllString(line, "")
	}
	name := programName(words, service)
	for _, mode := range modes {
		if slices.Contains(words, mode) {
			name += " " + mode
		}
	}
	return digits.ReplaceAllString(name, "")
}

// ownArguments returns the command line without an entrypoint script of the image, and with the program that such a script implies.
func ownArguments(spec *container.Spec) []string {
	entrypoint := spec.Image.Entrypoint
	n := len(entrypoint)
	if n == 0 || len(spec.Args) < n || !slices.Equal(spec.Args[:n], entrypoint) {
		return spec.Args
	}
	args, last := spec.Args[n:], path.Base(entrypoint[n-1])
	if len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		return args
	}
	isScript := strings.Contains(last, "entrypoint") || path.Ext(last) == ".sh"
	if !isScript {
		return spec.Args
	}
	if command := spec.Image.Cmd; len(command) > 0 && !strings.HasPrefix(command[0], "-") {
		return slices.Concat(command, args)
	}
	return slices.Concat([]string{"default"}, args)
}

// programName returns the first word that names a program other than a launcher, with its subcommand, or else the last launcher.
func programName(words []string, service string) (name string) {
	if i := slices.Index(words, "--"); i >= 0 && strings.HasPrefix(path.Base(words[0]), "wait") { // as in wait-for-it.sh db:5432 -- app
		words = words[i+1:]
	}
	for i, w := range words {
		isClassPath := i > 0 && (words[i-1] == "-cp" || words[i-1] == "-classpath")
		isSetting := strings.HasPrefix(w, "-") || strings.Contains(w, "=") || roleName(w) == ""
		if isClassPath || isSetting {
			continue
		}
		name = path.Base(w)
		if launcher.MatchString(name) {
			continue
		}
		if i+1 < len(words) && subcommand.MatchString(words[i+1]) && !isSameStem(words[i+1], service) {
			return name + " " + words[i+1]
		}
		return name
	}
	return name
}

// memberMark matches what tells the members of a cluster apart, as in node1 or node-a.
var memberMark = regexp.MustCompile(`[-_.]?\d+|[-_.][a-z]$`)

// isSameStem reports whether two names both have such a mark, and differ in nothing else.
func isSameStem(a, b string) bool {
	stem := memberMark.ReplaceAllString(a, "")
	return stem != a && stem != b && stem == memberMark.ReplaceAllString(b, "")
}
