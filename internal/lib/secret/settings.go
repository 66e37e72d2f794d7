package secret

import (
	"bytes"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// maxSettingsFile is in bytes. A larger file has data, and neither settings nor one secret.
const maxSettingsFile = 256 << 10

var (
	// settingsFile matches the names of files that may have passwords among other values.
	settingsFile = regexp.MustCompile(`(?i)\.(env|conf|cfg|cnf|config|ini|properties|toml|ya?ml|json|pem|key|npmrc)$|^\.env\.|^(credentials|secrets?|id_\w+)$`)
	// secretFile matches the paths of files whose content is one secret. The file passwd lists users.
	secretFile = regexp.MustCompile(`(?i)/secrets?/(.*/)?[^/.]+(\.txt)?$|` + passwordWord + `(\.txt)?$|\.key$`)
	privateKey = regexp.MustCompile(`(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----(.*?)-----END`)
	// namesPassword matches a line on which even a plain word is a password.
	namesPassword = regexp.MustCompile(`(?i)password|pwd=|requirepass|masterauth|@tcp`)
)

// secretsByFile has the results of InSettingsFile, which every run of a hunt asks for.
var secretsByFile sync.Map

// InSettingsFile returns the secrets in a file whose name suggests settings, a password or a key. The name is that by which a
// program has opened the real file.
func InSettingsFile(name, real string) []string {
	isOne := secretFile.MatchString(name) && path.Base(name) != "passwd"
	if !isOne && !settingsFile.MatchString(path.Base(name)) {
		return nil
	}
	key := [2]string{name, real}
	if known, ok := secretsByFile.Load(key); ok {
		return known.([]string)
	}
	all := secretsInSettings(smallText(real), isOne)
	secretsByFile.Store(key, all)
	return all
}

// smallText returns the content of a file, or "" if it is large, binary or a script.
func smallText(file string) string {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() > maxSettingsFile {
		return ""
	}
	content, _ := os.ReadFile(file) // a file that cannot be read has no secrets
	if bytes.IndexByte(content, 0) >= 0 || bytes.HasPrefix(content, []byte("#!")) {
		return ""
	}
	return string(content)
}

func secretsInSettings(text string, isOne bool) (all []string) {
	if whole := strings.TrimSpace(text); isOne && !strings.Contains(whole, "\n") && !number.MatchString(whole) {
		all = append(credentialIn(whole), whole)
	}
	for _, key := range privateKey.FindAllStringSubmatch(text, -1) {
		all = append(all, strings.Fields(key[1])...)
	}
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "#") || !mayHaveLogin(line) { // comments have examples
			continue
		}
		all = append(all, slices.DeleteFunc(loginsInText(line), func(login string) bool {
			isOrdinary := plainWord.MatchString(login) || number.MatchString(login)
			return strings.HasPrefix(login, "/") || isOrdinary && !namesPassword.MatchString(line)
		})...)
	}
	return all
}
