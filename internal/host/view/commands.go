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
	if len(found) == 0 || len(standard) > 0 && found[0] == standard[0] {
		return ""
	}
	return found[0]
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
