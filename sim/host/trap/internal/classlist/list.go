package classlist

import (
	"archive/zip"
	"embed"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// recorded has what tests of ZooKeeper's clients load of the JDK and of the bulky libraries. Each file says how it was made.
//
//go:embed recorded/*.txt
var recorded embed.FS

var (
	// bulky matches the packages that come with ZooKeeper, Curator and JUnit, and of which a test loads a small part.
	bulky = regexp.MustCompile(`^(io/netty|com/google/(common|thirdparty|errorprone|j2objc)|com/codahale|javax/annotation|net/bytebuddy|` +
		`org/(junit|opentest4j|checkerframework|xerial|apache/(yetus|commons/io|jute/compiler|zookeeper/(server|cli)|curator(-test)?/shaded)))/`)
	// familiar matches the packages whose use of other classes is in the recorded lists.
	familiar = regexp.MustCompile(`^(org/apache/(zookeeper|curator|jute)|org/slf4j|zoobreak)/`)
	// plain matches the names that every JVM reads from a list as they are.
	plain = regexp.MustCompile(`^\w[\w$/]*$`)
)

const (
	// MaxWhole is for how many classes of whole packages a shared archive pays. It has room for Spring Boot.
	MaxWhole = 25_000
	// SmallWhole replaces it under the rule SmallModuleArchives.
	SmallWhole = 6000
)

// IsWhole reports whether a list has all classes in a folder of a jar.
func IsWhole(folder string) bool { return !bulky.MatchString(folder + "/") }

// JDK is the one that dumps the archive.
type JDK struct {
	Version int
	Own     []byte // the list of its default archive; may be empty
}

// Of returns the class list for a JDK and the jars of a class path. A jar that cannot be read adds nothing.
func Of(jdk JDK, jars []string) []byte {
	l, done := newList(jdk, jars)
	defer done()
	l.addUsual(jdk)
	l.addWhole(IsWhole)
	return l.text
}

// newList returns an empty list, and the function that closes its jars.
func newList(jdk JDK, jars []string) (l *list, done func()) {
	const firstWithLambdas = 17
	l = &list{files: map[string]*zip.File{}, has: map[string]bool{}, followed: map[string]bool{}, withLambdas: jdk.Version >= firstWithLambdas}
	var open []*zip.ReadCloser
	for _, jar := range slices.Backward(jars) { // the first jar with a class wins
		if r, err := zip.OpenReader(jar); err == nil {
			open = append(open, r)
			l.index(r.File)
		}
	}
	return l, func() {
		for _, r := range open {
			r.Close()
		}
	}
}

type list struct {
	files       map[string]*zip.File // by the name of their class
	withLambdas bool
	onlyPresent bool // see mayExist

	text     []byte
	has      map[string]bool // its lines
	followed map[string]bool // see addWithUses
}

func (l *list) index(files []*zip.File) {
	for _, f := range files {
		if name, isClass := strings.CutSuffix(f.Name, ".class"); isClass {
			l.files[name] = f
		}
	}
}

// entries returns the lines that are no comments.
func entries(content []byte) []string {
	lines := strings.FieldsFunc(string(content), func(r rune) bool { return r == '\n' })
	return slices.DeleteFunc(lines, func(line string) bool { return line[0] == '#' })
}

func (l *list) write(line string) {
	const longest = 4000 // a JVM refuses the whole list for one line that overflows its buffer
	if !l.has[line] && len(line) <= longest {
		l.has[line] = true
		l.text = append(l.text, line+"\n"...)
	}
}

// addUsual lists what the JDK archives by itself, and what every test loads.
func (l *list) addUsual(jdk JDK) {
	for _, line := range entries(jdk.Own) {
		name, _, _ := strings.Cut(line, " id: ")
		l.write(name)
	}
	for _, name := range recordedClasses("recorded/classes.txt") {
		l.add(name)
	}
	lambdas, _ := recorded.ReadFile(fmt.Sprintf("recorded/lambdas-%d.txt", jdk.Version)) // other versions make those at each start
	for _, line := range entries(lambdas) {
		l.write(line)
	}
}

func recordedLines(file string) []string {
	content, _ := recorded.ReadFile(file) // it is embedded
	return entries(content)
}

// recordedClasses reads a file in which each line has a package and classes in it.
func recordedClasses(file string) (all []string) {
	for _, line := range recordedLines(file) {
		names := strings.Fields(line)
		for _, name := range names[1:] {
			all = append(all, names[0]+name)
		}
	}
	return all
}

func (l *list) addWhole(isWhole func(folder string) bool) {
	for _, name := range sorting.Keys(l.files) {
		if isWhole(path.Dir(name)) {
			l.addWithUses(name)
		}
	}
}

// add lists a class with its lambdas, and returns the classes that it names. The JVM ignores one that does not exist.
func (l *list) add(name string) (uses []string) {
	if !l.mayExist(name) {
		return nil
	}
	l.write(name)
	c := read(l.files[name])
	for _, lambda := range c.lambdas {
		if l.withLambdas && !strings.ContainsFunc(lambda, func(r rune) bool { return r < ' ' || r > '~' }) {
			l.write("@lambda-proxy " + name + " " + lambda)
		}
	}
	return c.uses
}

// addWithUses also lists all that an unfamiliar class can reach, because no recording says what it needs.
func (l *list) addWithUses(name string) {
	if l.followed[name] || !plain.MatchString(name) {
		return
	}
	l.followed[name] = true
	uses := l.add(name)
	if familiar.MatchString(name) {
		return
	}
	for _, used := range uses {
		l.addWithUses(used)
	}
}

// read returns an empty class for a file that is nil or damaged.
func read(f *zip.File) class { return parse(contentOf(f)) }

func contentOf(f *zip.File) []byte {
	const largest = 16 << 20
	if f == nil {
		return nil
	}
	r, err := f.Open()
	if err != nil {
		return nil
	}
	defer r.Close()
	content, err := io.ReadAll(io.LimitReader(r, largest))
	if err != nil {
		return nil
	}
	return content
}
