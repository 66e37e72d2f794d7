package testcache

import (
	"bufio"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// logFlag names the file in which a test binary logs its inputs. The go command passes it only if it may cache the result.
const logFlag = "test.testlogfile"

func ownLog() string {
	if f := flag.Lookup(logFlag); f != nil {
		return f.Value.String()
	}
	return ""
}

// Enabled reports whether go test may cache the result of this process.
func Enabled() bool { return ownLog() != "" }

// endMark is the name of a variable. A worker's log without it is incomplete.
const endMark = "ZOOBREAK_END_OF_LOG"

// flush writes out the log of this process. Package testing does so only after the last test, so this overflows its buffer of 4 KiB.
func flush() {
	for range (16 << 10) / len(endMark) {
		os.Getenv(endMark)
	}
}

// Disable keeps the result of this process out of the cache. The go command stores none whose log lacks its header.
func Disable() error {
	if !Enabled() {
		return nil
	}
	flush() // the header must not be written after this
	log, err := os.OpenFile(ownLog(), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer log.Close()
	_, err = log.WriteString("# uncached")
	return err
}

// Relay repeats in this process what workers have read, given their logs and the package's directory, in which they started.
// It disables the cache if go test cannot check all of that.
func Relay(logs []string, packageDir string) error {
	r := relay{module: moduleOf(packageDir), seen: map[access]bool{}}
	for _, log := range logs {
		if !r.repeatLog(log, packageDir) {
			return Disable()
		}
	}
	return nil
}

// access is a line of a log.
type access struct{ op, name string }

type relay struct {
	module string
	seen   map[access]bool
}

func (r relay) repeatLog(file, dir string) (complete bool) {
	log, err := os.Open(file)
	if err != nil {
		return false
	}
	defer log.Close()
	for lines := bufio.NewScanner(log); lines.Scan(); {
		op, name, _ := strings.Cut(lines.Text(), " ")
		if op != "getenv" && !filepath.IsAbs(name) {
			name = filepath.Join(dir, name)
		}
		switch a := (access{op, name}); {
		case name == endMark:
			return true
		case op == "chdir":
			dir = name
		case r.seen[a]:
		case !r.repeat(a):
			return false
		}
	}
	return false
}

// repeat reports whether go test will notice a change of the input. Failed calls are logged too, so errors do not matter.
func (r relay) repeat(a access) bool {
	r.seen[a] = true
	if a.op == "getenv" {
		os.Getenv(a.name)
		return true
	}
	if !within(a.name, r.module) {
		return isTransient(a.name)
	}
	info, err := os.Stat(a.name)
	if a.op == "open" && err == nil && (info.IsDir() || info.Mode().IsRegular()) { // opening a FIFO would block
		if f, err := os.Open(a.name); err == nil {
			f.Close()
		}
	}
	return true
}

var started = time.Now()

// randomPart matches the number by which os.MkdirTemp, os.CreateTemp and t.TempDir make a name unique.
var randomPart = regexp.MustCompile(`\d{5}`)

// isTransient reports whether nobody can edit a file between two tests: it is the kernel's, or a temporary file of this test.
// The time of the temporary directory itself says nothing, because every test changes it.
func isTransient(name string) bool {
	temp := filepath.Clean(os.TempDir())
	if !within(name, temp) {
		return within(name, "/proc") || within(name, "/sys") || filepath.Dir(name) == "/dev"
	}
	below, _ := filepath.Rel(temp, name) // it is within
	if below == "." {
		return true
	}
	entry, _, _ := strings.Cut(below, string(filepath.Separator))
	if !randomPart.MatchString(entry) {
		return false
	}
	return isNewOrGone(name, filepath.Join(temp, entry))
}

// isNewOrGone reports whether a file is newer than this test. For a missing one, its directories up to top decide.
func isNewOrGone(name, top string) bool {
	info, err := os.Stat(name)
	if err != nil { // a file may yet appear in a directory that is older than the test
		return name == top || isNewOrGone(filepath.Dir(name), top)
	}
	return info.ModTime().After(started)
}

func within(name, dir string) bool {
	below, err := filepath.Rel(dir, name)
	return err == nil && filepath.IsLocal(below)
}

// moduleOf returns the root of a directory's module, or "" if it has none.
func moduleOf(dir string) string {
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
	}
	return ""
}
