package classlist

import (
	"slices"
	"strings"
)

// OfBoot returns the classes that a restarted JUnit test loads before its snapshot. Each line has a package and classes in it,
// which need not exist. The list is shorter than that of an archive, because each loaded class costs a snapshot memory.
func OfBoot(withSpring bool) string {
	isOther := func(line string) bool { return !strings.HasPrefix(line, "org/junit/") }
	lines := slices.Concat(recordedLines("recorded/boot.txt"), slices.DeleteFunc(recordedLines("recorded/classes.txt"), isOther))
	if withSpring {
		lines = append(lines, recordedLines("recorded/spring.txt")...)
	}
	return strings.NewReplacer("/", ".", "*", "").Replace(strings.Join(lines, "\n"))
}
