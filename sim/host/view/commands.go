package view

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
)

const standardPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

var standardDirs = strings.Split(standardPath, ":")

// SearchPath returns the PATH of programs. In a new run it is the user's, and Commands is empty. A replay keeps the PATH of the
// saved run, and Commands corrects it, so that it finds the same commands as the user's.
func (v *View) SearchPath() string { return Commands + ":" + v.shownPath }

func (v *View) setPath(c Config, project string) {
	realDirs := func(list string) (dirs []string) {
		for _, dir := range filepath.SplitList(list) {
			if !path.IsAbs(dir) {
				dir = path.Join(project, dir)
			}
			if dir = v.Real(path.Clean(dir)); dir != "" {
				dirs = append(dirs, dir)
			}
		}
		return dirs
	}
	switch {
	case c.Uniform:
		v.shownPath = standardPath
	case c.Saved != nil && (v.saved != nil || c.EditsKeepPath) && v.hasCommandsOf(c.Saved):
		v.shownPath = c.Saved.Path
	default:
		v.shownPath = v.simulatedPath(c.Path)
	}
	v.path, v.shownDirs = realDirs(c.Path), realDirs(v.shownPath)
}

// hasCommandsOf reports whether the commands that a saved run took from its PATH are in the same places here. If not, that run
// cannot be repeated anyway, and scripts find a command's home more surely without a link in Commands.
func (v *View) hasCommandsOf(saved *recorded.Checkout) bool {
	dirs := filepath.SplitList(saved.Path)
	return !slices.ContainsFunc(saved.Files, func(f recorded.CheckoutFile) bool {
		name := v.absolute(f.Name)
		return slices.Contains(dirs, path.Dir(name)) && !exists(v.Real(name))
	})
}

// simulatedPath translates the user's PATH, and adds the standard directories that it lacks.
func (v *View) simulatedPath(list string) string {
	var dirs []string
	for _, dir := range append(filepath.SplitList(list), standardDirs...) {
		if dir = v.Simulated(path.Clean(dir)); !slices.Contains(dirs, dir) {
			dirs = append(dirs, dir)
		}
	}
	return strings.Join(dirs, ":")
}

// Find returns the simulated paths of all commands with a name, in the order of the user's PATH.
func (v *View) Find(command string) []string {
	all, known := v.commands[command]
	if !known {
		for _, file := range search(v.path, command) {
			all = append(all, v.Simulated(file))
		}
		v.commands[command] = all
	}
	return all
}

func (v *View) commandLink(command string) string {
	found, shown := v.Find(command), search(v.shownDirs, command)
	if len(found) == 0 && len(shown) == 0 {
		return v.findSourced(command)
	}
	if len(found) == 0 || len(shown) > 0 && found[0] == v.Simulated(shown[0]) {
		return ""
	}
	prefix := path.Join(v.Real(found[0]), "../..")
	if !slices.Contains(v.prefixes, prefix) {
		v.prefixes = append(v.prefixes, prefix)
	}
	return found[0]
}

// NotePrinted takes a line of output. A replay must print it again, so the directories of PATH that it names count as used.
func (v *View) NotePrinted(line string) {
	if v == nil || strings.IndexByte(line, '/') < 0 {
		return
	}
	for dir := range strings.SplitSeq(v.shownPath, ":") {
		if strings.Contains(line, dir) && !slices.Contains(v.printed, dir) {
			v.printed = append(v.printed, dir)
		}
	}
}

// NoteFound records that a program has looked up a real file. A search of PATH begins in Commands, so the name of a command
// is known by then. V may be nil.
func (v *View) NoteFound(file string) {
	if v == nil {
		return
	}
	if _, isCommand := v.commands[path.Base(file)]; isCommand && !slices.Contains(v.reached, file) {
		v.reached = append(v.reached, file)
	}
}

// usedPath returns the PATH for a saved plan, which users publish. A directory from which the run took nothing becomes a missing
// one of the same length, because the size of the environment moves what a program has on its stack.
func (v *View) usedPath() string {
	var used []string
	for command, found := range v.commands {
		for i, file := range found {
			if i == 0 || slices.Contains(v.reached, v.Real(file)) { // the first may be a wrapper of the next
				used = append(used, path.Dir(v.Real(file)))
			}
		}
		if len(found) == 0 {
			used = append(used, v.dirsWith(command)...)
		}
	}
	dirs := filepath.SplitList(v.shownPath)
	for i, dir := range dirs {
		switch {
		case slices.Contains(standardDirs, dir) || slices.Contains(v.printed, dir):
		case path.IsAbs(dir) && !slices.Contains(used, resolve(v.Real(dir))):
			dirs[i] = "/" + strings.Repeat("_", len(dir)-1)
		case !path.IsAbs(dir) && !v.usesRelative(dir, used):
			dirs[i] = strings.Repeat("_", len(dir))
		}
	}
	return strings.Join(dirs, ":")
}

// usesRelative reports whether a relative directory of PATH may have supplied a command, from any working directory.
// One that only leads upward names nothing, and counts as used.
func (v *View) usesRelative(dir string, used []string) bool {
	names := path.Join("/", dir)
	supplied := func(file string) bool { return strings.HasSuffix(path.Dir(file), names) }
	return names == "/" || slices.Contains(used, resolve(v.Real(path.Join(v.project, dir)))) || slices.ContainsFunc(v.reached, supplied)
}

// dirsWith returns the real directories of the user's PATH that have a file, such as one that a shell reads with ".".
func (v *View) dirsWith(name string) (dirs []string) {
	for _, dir := range v.path {
		if exists(path.Join(dir, name)) {
			dirs = append(dirs, resolve(dir))
		}
	}
	return dirs
}

// findSourced finds a file in the user's PATH that is not executable. A shell's "." accepts one.
func (v *View) findSourced(name string) string {
	for _, dir := range v.path {
		info, err := os.Stat(path.Join(dir, name))
		if err == nil && info.Mode().IsRegular() && !v.isShown(dir) {
			return v.Simulated(path.Join(resolve(dir), name))
		}
	}
	return ""
}

func (v *View) isShown(dir string) bool {
	return slices.Contains(v.shownDirs, dir) || slices.Contains(v.shownDirs, v.Real(v.Simulated(dir)))
}

// siblingsOfBin are the directories in which commands keep their files. Other names stay missing in Root, because programs
// search all directories above the project for names such as node_modules and .git.
var siblingsOfBin = []string{"conf", "config", "etc", "include", "jars", "lib", "lib64", "libexec", "libs", "sbin", "share"}

// besideCommands makes $(dirname $(which tool))/../lib lead to the tool's files. Of the commands that the run has looked up,
// the newest one that has the file is meant. Any other path is returned as it is.
func (v *View) besideCommands(name string) string {
	rest := strings.TrimPrefix(path.Clean(name), Root+"/")
	first, _, _ := strings.Cut(rest, "/")
	if !slices.Contains(siblingsOfBin, first) {
		return name
	}
	for _, prefix := range slices.Backward(v.prefixes) {
		if file := path.Join(prefix, rest); exists(file) {
			return v.Simulated(file)
		}
	}
	return name
}

func search(dirs []string, command string) (all []string) {
	for _, dir := range dirs {
		info, err := os.Stat(path.Join(dir, command))
		if err != nil || !info.Mode().IsRegular() || info.Mode()&0o111 == 0 {
			continue
		}
		// /bin is usually a link to /usr/bin, and version managers make a link for each shell.
		if file := path.Join(resolve(dir), command); !slices.Contains(all, file) {
			all = append(all, file)
		}
	}
	return all
}
