package supervisor

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// BlankFile is a file that is empty, or has only zeros.
type BlankFile struct {
	Path string
	Size int
}

var (
	lockWord   = regexp.MustCompile(`(?i)(^|[^a-z])(lock|lck|(lock|pid)[ _-]?file)([^a-z]|$)|[./_-]pid\b`)
	badContent = regexp.MustCompile(`(?i)\b(empty|blank|bogus|invalid|corrupt|truncated|malformed|unreadable|read\b|pars|no pid)`)
	pathWord   = regexp.MustCompile(`[\pL\d_./@+~-]*[\pL\d]`)
)

// blankLock returns the lock file that keeps a server from starting because a crash has left it blank, or "".
// PostgreSQL and MySQL refuse to start then, by design. As a finding, that would end the first hunt of any application on them.
func (s *Supervisor) blankLock(x Exit) string {
	if s.Policy.KeepsLocks || len(x.Faults) == 0 {
		return ""
	}
	for _, f := range x.Blank {
		if path.Ext(f.Path) == ".pid" || slices.ContainsFunc(x.Output, f.isLockIn) {
			return f.Path
		}
	}
	return ""
}

// isLockIn reports whether a line calls the file a lock that has lost its content. A blank data file is a bug of the
// program, and so is a stale lock that never had any content.
func (f BlankFile) isLockIn(line string) bool {
	names := func(word string) bool {
		isNumber := strings.Trim(word, "0123456789") == "" // such as the process id in a logger's prefix
		return !isNumber && path.Base(word) == path.Base(f.Path)
	}
	lostContent := f.Size > 0 || badContent.MatchString(line)
	return lostContent && lockWord.MatchString(line) && slices.ContainsFunc(pathWord.FindAllString(line, -1), names)
}
