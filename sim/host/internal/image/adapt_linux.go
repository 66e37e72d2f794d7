package image

import (
	"os"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Nobody is the user and the group of programs that do not run as root.
const Nobody = 65534

// accounts are the entries that every host has first, so that looking them up does not depend on the real machine's.
var accounts = map[string]string{
	"/etc/passwd": "root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:" + view.Home + ":/bin/sh\n",
	"/etc/group":  "root:x:0:\nnogroup:x:65534:\n",
}

// adapt returns what a host reads in a regular file that describes the real machine, or "" if that is the real content.
func (m *Image) adapt(name, file string, size int) (content string, exists bool) {
	const maxScript, maxSettings = 64 << 10, 1 << 20
	switch {
	case isBytecode(name):
		return m.adaptBytecode(name, file)
	case m.view == nil:
	case accounts[name] != "":
		return accounts[name] + withoutLines(readFile(file), "root:", "nobody:", "nogroup:"), true
	case size <= maxScript && isInstallersFile(name):
		return m.adaptPaths(name, readFile(file)), true
	case size <= maxSettings && m.isUsersSettings(name, file):
		return m.adaptSettings(file), true
	}
	return "", true
}

// settingsFiles are the names and extensions of the files in which users and build tools write the project's absolute path.
// Programs compare it with their working directory: make misses an edited header if a rule has another path for its target.
// Other files stay as they are, because they may have lengths or checksums.
var settingsFiles = []string{
	"Makefile", "CMakeCache.txt", ".mk", ".make", ".d", ".cmake", ".ninja", ".sh", ".env",
	".cfg", ".cnf", ".conf", ".config", ".ini", ".json", ".properties", ".toml", ".xml", ".yaml", ".yml",
}

func (m *Image) isUsersSettings(name, file string) bool {
	if m.attributes == nil || !view.Within(name, view.Root) || m.isInstalled(file) {
		return false
	}
	return slices.Contains(settingsFiles, path.Ext(name)) || slices.Contains(settingsFiles, path.Base(name))
}

func (m *Image) adaptSettings(file string) string {
	real := readFile(file)
	adapted := m.view.SimulatedText(real)
	if adapted == real || strings.Contains(real, "\x00") || m.view.IsSealed(file, []byte(real)) {
		return ""
	}
	return adapted
}

// isInstallersFile reports whether a file is one into which pip, venv, pyenv and their like write absolute paths.
func isInstallersFile(name string) bool {
	dir, base := path.Split(name)
	if strings.HasSuffix(dir, "-packages/") {
		return path.Ext(base) == ".pth" || path.Ext(base) == ".egg-link" || strings.HasPrefix(base, "__editable__")
	}
	return base == "pyvenv.cfg" || strings.HasSuffix(dir, "/bin/") || strings.HasSuffix(dir, "/.bin/") || strings.HasSuffix(dir, "/shims/")
}

func (m *Image) adaptPaths(name, real string) string {
	var adapted string
	switch base := path.Base(name); {
	case strings.Contains(real, "\x00"):
	case base == "pyvenv.cfg":
		adapted = m.view.SimulatedPaths(withoutLines(real, "command =", "prompt ="))
	case strings.HasSuffix(path.Dir(name), "-packages") || base == "activate":
		adapted = m.view.SimulatedPaths(real)
	case strings.HasPrefix(real, "#!"):
		adapted = m.view.SimulatedText(real)
	}
	if adapted == real {
		return ""
	}
	return adapted
}

func withoutLines(text string, prefixes ...string) string {
	var kept strings.Builder
	for line := range strings.Lines(text) {
		if !slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(line, prefix) }) {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

// readFile returns "" for a file that cannot be read. The program gets the error when it opens the file.
func readFile(file string) string { return string(readBytes(file)) }

// readBytes is readFile without a copy. The caller must not change the result.
func readBytes(file string) []byte {
	content := installed.content(file)
	if content == nil {
		content, _ = os.ReadFile(file)
	}
	return content
}
