package secret

import (
	"os"
	"slices"
	"strings"
	"sync"
)

// loginHints has a part of everything that LoginsInSource matches. It spares most lines the regular expressions, which are slow.
var loginHints = []string{"pass", "pw", "secret", "token", "credential", "cookie", "auth", "login", "key", "identified", "basic", "bearer", "user_", "digest", "@"}

func mayHaveLogin(line string) bool {
	lower := strings.ToLower(line)
	return slices.ContainsFunc(loginHints, func(hint string) bool { return strings.Contains(lower, hint) }) || len(shapedIn(line)) > 0
}

// loginsByFile has the results of LoginsInFile, which every run of a hunt asks for.
var loginsByFile sync.Map

// LoginsInFile returns the passwords that a source file has as literals. A whole file also has tokens and keys that are none, so
// it leaves out paths, and plain words unless their line speaks of a password.
func LoginsInFile(name string) (all []string) {
	if known, ok := loginsByFile.Load(name); ok {
		return known.([]string)
	}
	text, _ := os.ReadFile(name) // a file that cannot be read has none
	for line := range strings.Lines(string(text)) {
		if !mayHaveLogin(line) {
			continue
		}
		for _, login := range LoginsInSource(line) {
			if !strings.HasPrefix(login, "/") && (!plainWord.MatchString(login) || strings.Contains(strings.ToLower(line), "pass")) {
				all = append(all, login)
			}
		}
	}
	loginsByFile.Store(name, all)
	return all
}
