package view

import (
	"os"
	"path"
	"regexp"
	"strings"
)

// separators may precede or follow a path in an argument, a variable or a file.
const separators = " \t\r\n:;,='\"`()[]{}<>|&@"

// pathPrefix matches the other things that may precede a path: an option such as -I, a shebang, and the scheme of a file's URL.
var pathPrefix = regexp.MustCompile(`^(-\w+|#!|//+)?$`)

// SimulatedText replaces the real paths in a text that is meant for a program. Those that it misses still work: see Redirect.
func (v *View) SimulatedText(text string) string {
	return v.simulatedText(text, func(m mapping, rest string) bool {
		if end := strings.IndexAny(rest, separators); end >= 0 {
			rest = rest[:end]
		}
		return path.Dir(m.real) != "/" || meansFile(m.real, rest)
	})
}

// meansFile decides about a path below a top-level directory. With the project in /app, /app/locks may well be a node or a URL,
// even if the project has a package of that name.
func meansFile(top, rest string) bool {
	info, err := os.Lstat(top + strings.TrimSuffix(rest, "*"))
	if err != nil || len(rest) <= 1 {
		return false
	}
	return !info.IsDir() || strings.ContainsAny(rest[1:], "./")
}

// SimulatedPaths is SimulatedText for a text in which all that looks like a path is one.
func (v *View) SimulatedPaths(text string) string {
	return v.simulatedText(text, func(mapping, string) bool { return true })
}

func (v *View) simulatedText(text string, isFile func(m mapping, rest string) bool) string {
	if v == nil {
		return text
	}
	for _, m := range v.moved {
		text = replace(text, m.real, m.simulated, func(before, after string) bool {
			ends := after == "" || strings.IndexByte("/"+separators, after[0]) >= 0
			return ends && pathPrefix.MatchString(before[strings.LastIndexAny(before, separators)+1:]) && isFile(m, after)
		})
	}
	return text
}

var continuesName = regexp.MustCompile(`^[\w-]`)

// RealText replaces the fixed paths in a text that is meant for the user.
func (v *View) RealText(text string) string {
	if v == nil || !strings.Contains(text, Root) {
		return text
	}
	for _, m := range v.mounts {
		if m.real != "" {
			text = replaceDir(text, m.simulated, m.real)
		}
	}
	for uniform, own := range v.levels {
		if real := v.Real(own); real != "" {
			text = replaceDir(text, uniform, real)
		}
	}
	return text
}

// UniformText gives the project and the directories above it the paths that they have in every uniform view.
func (v *View) UniformText(text string) string {
	if strings.Contains(text, Root) {
		for uniform, own := range v.levels {
			text = replaceDir(text, own, uniform)
		}
	}
	return text
}

// levels yields the project and then the directories above it, by their paths in a uniform view and in this one.
func (v *View) levels(yield func(uniform, own string) bool) {
	uniform, own := uniformProject, v.project
	for uniform != Root && own != Root && yield(uniform, own) {
		uniform, own = path.Dir(uniform), path.Dir(own)
	}
}

func replaceDir(text, from, to string) string {
	text = strings.ReplaceAll(text, from+"/", strings.TrimSuffix(to, "/")+"/")
	return replace(text, from, to, func(_, after string) bool { return !continuesName.MatchString(after) })
}

// replace is strings.ReplaceAll for the occurrences whose surroundings are accepted.
func replace(text, from, to string, accepts func(before, after string) bool) string {
	var b strings.Builder
	for done := 0; ; {
		i := strings.Index(text[done:], from)
		if i < 0 {
			return b.String() + text[done:]
		}
		start, end := done+i, done+i+len(from)
		if accepts(text[:start], text[end:]) {
			b.WriteString(text[done:start] + to)
		} else {
			b.WriteString(text[done:end])
		}
		done = end
	}
}
