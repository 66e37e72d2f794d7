package view

import (
	"os"
	"path"
	"slices"
	"strings"
)

// SearchPath is the PATH of programs. It finds the same commands as the user's, and a run depends only on those that it looks up.
const SearchPath = Commands + ":" + standardPath

const standardPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

var standardDirs = strings.Split(standardPath, ":")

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
	found, standard := v.Find(command), search(standardDirs, command)
	if len(found) == 0 && len(standard) == 0 {
		return v.findSourced(command)
	}
	if len(found) == 0 || len(standard) > 0 && found[0] == standard[0] {
		return ""
	}
	prefix := path.Join(v.Real(found[0]), "../..")
	if !slices.Contains(v.prefixes, prefix) {
		v.prefixes = append(v.prefixes, prefix)
	}
	return found[0]
}

// findSourced finds a file in the user's PATH that is not executable. A shell's "." accepts one.
func (v *View) findSourced(name string) string {
	for _, dir := range v.path {
		info, err := os.Stat(path.Join(dir, name))
		if err == nil && info.Mode().IsRegular() && !slices.Contains(standardDirs, dir) {
			return v.Simulated(path.Join(resolve(dir), name))
		}
	}
	return ""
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
