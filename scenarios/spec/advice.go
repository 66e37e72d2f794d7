package spec

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Messages for the usual mistakes in a file, which name the cause where a parser would name a symptom.

// extensionPrefix begins the keys that are ignored, as in Compose.
const extensionPrefix = "x-"

// composeKeys says what to write in place of the keys of a Compose file.
var composeKeys = map[string]string{
	"services":       "keep them in their own file, and write compose: compose.yaml; or write roles, a list in which each entry has a name and a command",
	"version":        "leave it out, and list the programs under roles",
	"build":          "zoobreak builds no images: build it first, and write image",
	"environment":    "write env",
	"env_file":       "list the variables under env",
	"working_dir":    "write dir",
	"volumes":        "list them in each role, as in volumes: [/shared]; a disk that can fail is disk: true",
	"configs":        "write files",
	"ports":          "leave it out: every port is reachable from the other roles",
	"expose":         "leave it out: every port is reachable from the other roles",
	"networks":       "leave it out: all roles share one network",
	"network_mode":   "leave it out: all roles share one network",
	"links":          "leave it out: the name of each role is a host name",
	"hostname":       "the name of the role is its host name",
	"container_name": "write name",
	"healthcheck":    "write ready, with its test, a port or an HTTP URL",
	"restart":        "a role with server: true is restarted when it exits",
	"deploy":         "write count for the number of replicas",
	"replicas":       "write count",
	"scale":          "write count",
	"user":           "write user: root in a role that must start as root, and leave it out otherwise",
}

// driverKeys are what a user may try for calls that are not built in.
var driverKeys = []string{"https", "rediss", "tls", "ssl", "cacert", "insecure", "sentinel", "grpc", "sql", "postgres", "postgresql", "mysql"}

const needsDriver = "a workload's built-in calls are plain http and redis; anything more, such as TLS or SQL, needs a driver or commands"

// unknownKey implements jsonplace.Decoder.Unknown.
func unknownKey(key string) (ignore bool, advice string) {
	if advice = composeKeys[key]; advice != "" {
		return false, "it is a key of Docker Compose; " + advice
	}
	if slices.Contains(driverKeys, key) {
		return false, needsDriver
	}
	return strings.HasPrefix(key, extensionPrefix), ""
}

// adviceOnCommand returns the likely cause of a command's error, or nil.
func adviceOnCommand(command words, err error) error {
	switch {
	case err != nil && command.address() != "":
		return errors.New("it must be a command, such as curl -f URL; only ready takes a port or a URL")
	case err != nil && len(command) > 0 && strings.Contains(command[0], " "):
		return fmt.Errorf(`no program is called %q: a list is the arguments of one command, each as a separate word; `+
			`for several commands write "|" after the key, and below it "set -e" and one command on each line`, command[0])
	}
	return nil
}

var (
	// The YAML library has no typed syntax error.
	parserMessage = regexp.MustCompile(`(?s)^(?:yaml: )?(?:line (\d+): )?(.*)`)

	indentingTab  = regexp.MustCompile(`^[ -]*\t`)
	unquotedColon = regexp.MustCompile(`^[ -]*([\w./-]+):\s+[^\s'"|>\[{&#](?:[^#]|\S#)*:(\s|$)`)
	braceInList   = regexp.MustCompile(`[\[{,]\s*[^\s'",]*(\$\{\w+\})`)
	textAfterEnd  = regexp.MustCompile(`^[ -]*([\w./-]+):\s+(?:"[^"]*"|'[^']*'|\[[^\]]*\])\s*[^\s#,\]}'"]`)
)

// syntaxError adds the likely cause to an error of the YAML parser.
func syntaxError(text []byte, err error) error {
	m := parserMessage.FindStringSubmatch(err.Error())
	reported, _ := strconv.Atoi(m[1]) // the parser leaves out line 1
	reported, problem := max(reported, 1), m[2]
	if strings.HasPrefix(problem, "unknown anchor") {
		return fmt.Errorf("%s; define an anchor before its use, and quote a value that begins with *", problem)
	}
	// The parser reports the line of the mistake, or that in which the enclosing value begins, or the one before.
	lines := strings.Split(string(text), "\n")
	last := len(lines)
	if !strings.Contains(problem, "tab character") && !strings.HasPrefix(problem, "did not find expected") {
		last = min(last, reported)
	}
	for n := reported; n <= last; n++ {
		if cause := causeIn(lines[n-1], problem); cause != "" {
			return fmt.Errorf("line %d: %s (%s)", n, cause, problem)
		}
	}
	if m[1] == "" && !strings.Contains(problem, "expected") {
		return errors.New(problem)
	}
	return fmt.Errorf("line %d: %s", reported, problem)
}

// causeIn returns the mistake in a line that explains the parser's problem, or "".
func causeIn(line, problem string) string {
	is := func(part string) bool { return strings.Contains(problem, part) }
	if indentingTab.MatchString(line) && (is("tab character") || is("cannot start any token")) {
		return "it is indented with a tab, and YAML allows only spaces"
	}
	if m := unquotedColon.FindStringSubmatch(line); m != nil && is("mapping values") {
		return fmt.Sprintf(`the value of %s has a colon before a blank or the end of the line; quote the whole value, or write "%[1]s: |" and the value on the next line`, m[1])
	}
	if m := braceInList.FindStringSubmatch(line); m != nil && is("expected ','") {
		return "quote the value with " + m[1] + ", because it is between brackets"
	}
	if m := textAfterEnd.FindStringSubmatch(line); m != nil && is("expected key") {
		return fmt.Sprintf(`the value of %s goes on after its closing quote or bracket; write "%[1]s: |" and the value on the next line`, m[1])
	}
	switch {
	case is("mapping values"):
		return `a key is indented too far, the line before lacks its colon, or a value with ": " needs quotes`
	case is("unknown escape"):
		return "a backslash is an escape between double quotes; use single quotes"
	}
	return ""
}
