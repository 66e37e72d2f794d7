package program

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// JVM is a JVM that a process is about to start. Its Path, Args, Env and WorkDir are as the simulated host has them.
type JVM struct {
	Program
	Host JVMHost
	// IsCommand says that it is the command of a role or a step, and not started by a script or another program.
	IsCommand bool
	// InStartup says that it starts before the runs of a root branch.
	InStartup bool
	// InBoot says that it is a client's restart whose beginning a snapshot can replace.
	InBoot bool
	// IsDelayed says that the plan delays its threads.
	IsDelayed bool
	// HasCarriers gives its virtual threads several carriers.
	HasCarriers bool
	// MayRehearse lets zoobreak's library have parts of the JDK compiled before the test begins.
	MayRehearse bool
	// RehearsesSelectors is engine.Rules.RehearsedSelectors.
	RehearsesSelectors bool
}

// JVMHost answers questions about the files of a JVM's host, which its programs may have changed.
type JVMHost interface {
	IsDirectory(name string) bool
	// HasWrittenClasses reports whether a program of the host has written a class file.
	HasWrittenClasses() bool
	// MayHaveReplaced reports whether one has made a link, moved a file or written a jar at, above or below one of the paths.
	MayHaveReplaced(names []string) bool
}

// Launch says how a JVM is started.
type Launch struct {
	Of *JVM
	// Args replace the first Replaced of its arguments. Without any, it starts as it was asked to.
	Args     []string
	Replaced int
	// Unlisted are the directories of its class path that it must fail to list until it has accepted its archive.
	Unlisted []string
}

// jdkTools are the commands of a JDK that start a JVM, and pass it the options that begin with -J.
var jdkTools = []string{
	"jar", "jarsigner", "javac", "javadoc", "javap", "jcmd", "jdeps", "jinfo", "jlink", "jmap", "jps", "jrunscript", "jshell",
	"jstack", "jstat", "keytool", "rmiregistry",
}

// IsJDKCommand reports whether a binary has the name of java, or of a tool that starts a JVM.
func IsJDKCommand(name string) bool {
	return path.Base(name) == "java" || slices.Contains(jdkTools, path.Base(name))
}

func (j *JVM) isTool() bool { return path.Base(j.Path) != "java" }

// realFile returns the real path of a file that the JVM names, or "" if it can have none.
func (p *Program) realFile(name string) string {
	if p.Container != nil {
		return p.resolve(p.inWorkDir(name))
	}
	return p.View.Real(path.Clean(p.inWorkDir(name)))
}

func (j *JVM) inHome(name string) string { return j.realFile(path.Join(j.Path, "../..", name)) }

var releaseLine = regexp.MustCompile(`(?m)^JAVA_VERSION="?(?:1\.)?(\d+)`)

// version returns the feature release of the JVM, such as 8 or 17, or 0 if the binary belongs to no JDK. Not every JDK has the
// file release, but each keeps its library in a place that changed with Java 9.
func (j *JVM) version() int {
	const inJava8 = "lib/" + abi.JavaArch + "/server/libjvm.so"
	if ownfiles.Exists(j.inHome(inJava8)) || ownfiles.Exists(j.inHome("jre/"+inJava8)) {
		return 8
	}
	if !ownfiles.Exists(j.inHome("lib/server/libjvm.so")) {
		return 0
	}
	release, _ := os.ReadFile(j.inHome("release"))
	if m := releaseLine.FindSubmatch(release); m != nil {
		version, _ := strconv.Atoi(string(m[1])) // 0 for a number that no JDK has
		return version
	}
	return 9
}

// classPathOptions take the class path as the next argument.
var classPathOptions = []string{"-cp", "-classpath", "--class-path"}

// optionsWithValue are the other options of the launcher whose value is the next argument.
var optionsWithValue = []string{
	"-p", "--module-path", "--upgrade-module-path", "--add-modules", "--limit-modules", "--patch-module", "--add-exports",
	"--add-opens", "--add-reads", "--enable-native-access", "--source",
}

// commandLine is what the launcher makes of the arguments that come before the main class.
type commandLine struct {
	options     []string
	classPathAt int // the index of the argument that is the class path or the jar to run, or 0
	runsJar     bool
	hasMain     bool
	main        string // the class or the jar
}

func parseCommandLine(args []string) (c commandLine) {
	for i := 1; i < len(args) && !c.hasMain; i++ {
		switch arg := args[i]; {
		case arg == "-jar":
			c.runsJar = true
		case slices.Contains(classPathOptions, arg) && i+1 < len(args):
			i++
			c.classPathAt = i
		case slices.Contains(optionsWithValue, arg):
			c.options = append(c.options, arg)
			i++
		case strings.HasPrefix(arg, "-") || strings.HasPrefix(arg, "@"):
			c.options = append(c.options, arg)
		default:
			c.hasMain, c.main = true, arg
			if c.runsJar {
				c.classPathAt = i
			}
		}
	}
	return c
}

// optionVariables are the variables from which the launcher and the JVM take options.
var optionVariables = []string{"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"}

func (j *JVM) optionsIn(variables []string) (all []string) {
	for _, name := range variables {
		for option := range strings.FieldsSeq(j.variable(name)) {
			all = append(all, strings.Trim(option, `"'`))
		}
	}
	return all
}

// userOptions returns the options that the JVM has been given, in its arguments and its variables.
func (j *JVM) userOptions() []string {
	all := j.optionsIn(optionVariables)
	if !j.isTool() {
		return append(all, parseCommandLine(j.Args).options...)
	}
	for _, arg := range j.Args[1:] {
		if option, isForJVM := strings.CutPrefix(arg, "-J"); isForJVM {
			all = append(all, option)
		}
	}
	return all
}

// userClassPath returns the class path as it was given.
func (j *JVM) userClassPath() string {
	c := parseCommandLine(j.Args)
	if c.classPathAt > 0 {
		return j.Args[c.classPathAt]
	}
	for _, option := range slices.Backward(c.options) {
		for _, prefix := range []string{"--class-path=", "-Djava.class.path="} {
			if value, found := strings.CutPrefix(option, prefix); found {
				return value
			}
		}
	}
	return j.variable("CLASSPATH")
}
