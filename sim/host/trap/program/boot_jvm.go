package program

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/classlist"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// jvmBoot is the creation of a JVM. No system call need come between the class path's first use and the main class, so it ends
// at that use. With zoobreak's library it goes on: that loads classes without initializing them, and prints a line before the test.
type jvmBoot struct {
	classPath []string // absolute
	isLibrary bool
	hasSpring bool
}

// bootClasses is the file with the classes that the library loads in a boot. bootOption names it.
const bootClasses, bootOption = view.Root + "/boot-classes", "-Dzoobreak.internal.bootClasses=" + bootClasses

// launcherThreads is how many threads a JVM has until it has checked the class path against its archive.
const launcherThreads = 2

func jvmBootOf(p *Program) Boot {
	j := &JVM{Program: *p.Simulated()}
	j.Path = p.View.Simulated(realPath(p.Path))
	isAgent := func(option string) bool {
		return strings.HasPrefix(option, "-agent") || strings.HasPrefix(option, "-Xrun")
	}
	if !j.canShare() || slices.ContainsFunc(j.userOptions(), isAgent) {
		return nil
	}
	return &jvmBoot{
		classPath: classPath{WorkDir: j.WorkDir}.pathsOf(strings.Split(j.userClassPath(), ":")),
		isLibrary: parseCommandLine(j.Args).main == libraryMain,
		hasSpring: p.Archives != nil && p.Archives.selectsSpring,
	}
}

// EndsAt also holds for the directories above an entry, which the JVM names first, while it resolves links.
func (b *jvmBoot) EndsAt(use PathUse) bool {
	if b.isLibrary || use.Threads <= launcherThreads || use.Name == "/" {
		return false
	}
	return slices.ContainsFunc(b.classPath, func(entry string) bool { return view.Within(entry, use.Name) || view.Within(use.Name, entry) })
}

func (*jvmBoot) Env() []string { return nil }

func (b *jvmBoot) Files() []File {
	if !b.isLibrary {
		return nil
	}
	return []File{{Name: bootClasses, Content: classlist.OfBoot(b.hasSpring)}}
}
