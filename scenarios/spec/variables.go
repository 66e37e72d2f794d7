package spec

import (
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// environment is the variables of a role. A nil value passes on that of this machine.
type environment map[string]*literal

// UnmarshalJSON takes a map, or a list of NAME=VALUE and NAME.
func (e *environment) UnmarshalJSON(b []byte) error {
	var entries []string
	var values map[string]json.RawMessage
	if json.Unmarshal(b, &values) != nil && json.Unmarshal(b, &entries) != nil {
		return errors.New("it must be a map of NAME: VALUE, or a list of NAME=VALUE; quote an entry that has \": \"")
	}
	*e = environment{}
	for _, name := range sorting.Keys(values) {
		var value *literal
		if err := json.Unmarshal(values[name], &value); err != nil {
			return fmt.Errorf("%s: %w; quote a value that begins with a bracket", name, err)
		}
		(*e)[name] = value
	}
	for _, entry := range entries {
		name, value, given := strings.Cut(entry, "=")
		if _, twice := (*e)[name]; twice {
			return fmt.Errorf("%s is set twice", name)
		}
		if (*e)[name] = nil; given {
			(*e)[name] = (*literal)(&value)
		}
	}
	return nil
}

// maxArgument is the length of the longest argument or NAME=VALUE that Linux passes to a program.
const maxArgument = 128<<10 - 1

// oversized finds the argument or variable with which the role's program could not be started.
func (r role) oversized() (field string, err error) {
	check := func(text string) error {
		switch {
		case len(text) > maxArgument:
			return fmt.Errorf("it is too long: it has %d bytes, and Linux passes at most %d in one argument or variable; put it under files", len(text), maxArgument)
		case strings.Contains(text, "\x00"):
			return errors.New("it has a zero byte, which no argument or variable can have")
		}
		return nil
	}
	for _, word := range r.Command {
		if err := check(word); err != nil {
			return "command", err
		}
	}
	for _, name := range sorting.Keys(r.Env) {
		if value := r.Env[name]; value != nil {
			if err := check(name + "=" + string(*value)); err != nil {
				return "env." + name, err
			}
		}
	}
	return "", nil
}

type warning struct {
	path string
	err  error
}

// literalVariables finds the variables that neither zoobreak nor a shell will replace.
func (f *File) literalVariables() (all []warning) {
	for i, r := range f.Roles {
		for _, w := range r.literalVariables() {
			all = append(all, warning{fmt.Sprintf("roles[%d].%s", i, w.path), w.err})
		}
	}
	step := func(path string, r role) {
		for _, w := range r.literalVariables() {
			all = append(all, warning{path, w.err})
		}
	}
	for i, r := range f.Roles {
		step(fmt.Sprintf("roles[%d].init", i), role{Command: r.Init, Disk: diskMode("ext4")})
		step(fmt.Sprintf("roles[%d].ready", i), role{Command: r.readyCommand()})
		texts := slices.Clone(r.Command)
		for _, name := range sorting.Keys(r.Files) {
			texts = append(texts, string(r.Files[name]))
		}
		if _, own := r.Env["ZOOKEEPER"]; !own && r.containers == nil && f.hasServers() && f.ensembleSize() == 0 && strings.Contains(strings.Join(texts, " "), "${ZOOKEEPER}") {
			all = append(all, warning{fmt.Sprintf("roles[%d]", i), errors.New("${ZOOKEEPER} has no value, because this file has its own servers; add zookeeper: true")})
		}
	}
	step("probe", role{Command: f.Probe})
	step("check", role{Command: f.Check})
	step("setup", role{Command: f.Setup})
	step("ready", role{Command: f.Ready.command()})
	return all
}

func (r role) literalVariables() (all []warning) {
	if r.containers != nil { // its entrypoint may replace them
		return nil
	}
	// Source code and configuration files have variables of their own, so only well-known names count there.
	check := func(field, text string, isCode bool, remedy string) {
		for _, m := range anyVariable.FindAllStringSubmatch(text, -1) {
			if advice := r.adviceOn(m[0], m[1]+m[2], isCode, remedy); advice != "" {
				all = append(all, warning{field, fmt.Errorf("%s stays as it is, because no shell reads it; %s", m[0], advice)})
				return
			}
		}
	}
	script := shellScript(r.Command)
	for i, word := range r.Command {
		if i != script {
			check("command", word, strings.ContainsAny(word, " \n"), "write the command as one line, which a shell runs")
		}
	}
	for _, name := range sorting.Keys(r.Env) {
		if value := r.Env[name]; value != nil {
			check("env."+name, string(*value), false, "write the value itself, or set "+name+" in a command line, which a shell runs")
		}
	}
	for _, name := range sorting.Keys(r.Files) {
		check("files."+name, name, true, "write the name itself")
		if content := string(r.Files[name]); !r.isScript(name, content) {
			check("files."+name, content, true, "write the value itself, unless the program replaces variables")
		}
	}
	return all
}

// anyVariable matches ${name}, with any modifier, and $NAME.
var anyVariable = regexp.MustCompile(`\$\{([A-Za-z_]\w*)(?:[:%#/-][^}\s]{0,40})?\}|\$([A-Z_][A-Z0-9_]+)\b`)

// adviceOn says what to write for a use of a variable, or returns "" if the use is right.
func (r role) adviceOn(use, name string, isCode bool, remedy string) string {
	_, inEnv := r.Env[name]
	switch braced := "${" + name + "}"; {
	case name == "ZOOBREAK_DIR" && !r.convert("").Disk:
		return "only a role with disk: true has that variable"
	case ownVariable.MatchString(use):
		return ""
	case ownVariable.MatchString(braced):
		return "write " + braced
	case strings.HasPrefix(name, "ZOOBREAK_"):
		return "zoobreak has no such variable: see docs/systems.md"
	case !isCode || inEnv || slices.Contains([]string{"HOME", "PATH", "PWD", "USER", "HOSTNAME"}, name):
		return remedy
	}
	return ""
}

var (
	shellName = regexp.MustCompile(`^(?:ba|da|a|k|z)?sh$`)
	shellFlag = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
)

// shellScript returns the index of the argument that a shell executes, or -1.
func shellScript(command words) int {
	shell := slices.IndexFunc(command, func(word string) bool { return shellName.MatchString(path.Base(word)) })
	if flag := slices.IndexFunc(command[shell+1:], shellFlag.MatchString); shell >= 0 && flag >= 0 {
		return shell + flag + 2
	}
	return -1
}

// isScript reports whether a shell seems to read an initial file.
func (r role) isScript(name, content string) bool {
	read := regexp.MustCompile(`(?:^|[\s/;&(])(?:(?:ba|da|a|k|z)?sh|source|\.)\s+(?:-\w+\s+)*\S*` + regexp.QuoteMeta(path.Base(name)))
	return strings.HasPrefix(content, "#!") || path.Ext(name) == ".sh" || read.MatchString(strings.Join(r.Command, " "))
}
