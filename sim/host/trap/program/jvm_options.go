package program

import (
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// zoobreak passes its options as arguments when a JVM is executed. So scripts see no extra variable, the JVM prints no notice,
// and it still rejects a user's invalid option. It gets only options that its version knows, and none that the user sets.

// newestJDK is the newest version whose options are known. A later one is told to ignore those that it lacks.
const newestJDK = 25

// jvmOption is an option that the versions from first to last know.
type jvmOption struct {
	text         string
	first, last  int // last is 0 for one that the newest version has
	isDiagnostic bool
}

// leanJVM spares a JVM work that no program sees. A run is too short for compiling to pay off, except for the hottest loops, which
// then wait for the compiler because no other thread runs beside them. The interpreter touches each shadow page of the stack on
// every call, so it gets the fewest that it accepts. The JVM's own threads would wake several times a second for clean-ups.
// Moving an archive to a random address rewrites nearly all its pages, which each start and each copy of a snapshot pays for.
var leanJVM = []jvmOption{
	{text: "-XX:TieredStopAtLevel=1"},
	{text: "-XX:-BackgroundCompilation"},
	{text: "-XX:-UseDynamicNumberOfCompilerThreads", first: 11},
	{text: abi.FewestShadowPages},
	{text: "-XX:GuaranteedSafepointInterval=0", isDiagnostic: true},
	{text: fixedArchive, first: 14, isDiagnostic: true},
	{text: "-XX:AsyncDeflationInterval=0", first: 15, isDiagnostic: true},
}

// Factors for the usual number of calls after which a JVM compiles a method.
const (
	// warmUpScale is for a server that is warmed up before the snapshot. It compiles once, for all copies.
	warmUpScale = 0.1
	usualScale  = 30
	// clientScale is for programs that compute little. Each copy of a snapshot would compile the same small methods again, and
	// end before that has paid.
	clientScale = 150
)

func (p *Program) compileScale(j *JVM, isCheck bool) float64 {
	switch {
	case j.isTool():
		return usualScale
	case p.IsClient:
		return clientScale
	case p.WarmsUp && j.InStartup && !isCheck && !slices.ContainsFunc(j.userOptions(), maySteerCompiler):
		return warmUpScale
	}
	return usualScale
}

// maySteerCompiler reports whether a user's option, or a file of them, may conflict with warmUpOptions. A JVM with two
// compilers does not start with one thread for both, and the user's own CompileCommand would replace ours.
func maySteerCompiler(option string) bool {
	flag := flagOf(option)
	isFile := strings.HasPrefix(option, "@") || flag == "Flags" || flag == "VMOptionsFile"
	return isFile || strings.HasPrefix(flag, "Tier") || strings.Contains(flag, "Compil")
}

// usualInvocations is the number of calls after which a JVM without options compiles a method.
const usualInvocations = 200

// thresholds scale the numbers of calls. Loops are compiled alike in all JVMs that do not warm up.
func thresholds(scale float64) []jvmOption {
	const fewestInvocations, invocationsAndTurns, usualTurns = 100, 2000, 60_000
	turns := usualTurns * min(scale, usualScale)
	option := func(flag string, value float64) string {
		return "-XX:" + flag + "=" + strconv.FormatFloat(value, 'f', -1, 32)
	}
	return []jvmOption{
		{text: option("CompileThresholdScaling", scale), first: 9},
		{text: option("Tier3BackEdgeThreshold", turns/scale), first: 9},
		{text: option("Tier3InvocationThreshold", usualInvocations*scale), last: 8},
		{text: option("Tier3MinInvocationThreshold", fewestInvocations*scale), last: 8},
		{text: option("Tier3CompileThreshold", invocationsAndTurns*scale), last: 8},
		{text: option("Tier3BackEdgeThreshold", turns), last: 8},
	}
}

// warmUpOptions go with warmUpScale. Each of thousands of compilations would wake a second compiler thread in vain. Reports get
// their lines from the methods that are left out here, and can read those only while they are interpreted.
var warmUpOptions = []jvmOption{
	{text: "-XX:CICompilerCount=1"},
	{text: "-XX:CompileCommand=quiet"},
	{text: "-XX:CompileCommand=exclude,*ClientCnxn::queuePacket"},
	{text: "-XX:CompileCommand=exclude,*curator*::*"},
	{text: "-XX:CompileCommand=exclude,java.util.concurrent.FutureTask::*"},
}

// counters are about the performance counters, by which jps finds a JVM. Sampling them would wake it 20 times a second.
// A JVM that is a role's whole command has no script beside it that could ask.
func (j *JVM) counters() jvmOption {
	if j.IsCommand && !j.isTool() {
		return jvmOption{text: "-XX:-UsePerfData"}
	}
	return jvmOption{text: "-XX:PerfDataSamplingInterval=10000", last: 24}
}

// flagOf returns the name of the flag that an option such as -XX:+Name or -XX:Name=1 sets, or "".
func flagOf(option string) string {
	rest, isFlag := strings.CutPrefix(option, "-XX:")
	if !isFlag {
		return ""
	}
	name, _, _ := strings.Cut(strings.TrimLeft(rest, "+-"), "=")
	return name
}

func setsFlag(options []string, flag string) bool {
	return slices.ContainsFunc(options, func(option string) bool { return flagOf(option) == flag })
}

const unlock = "UnlockDiagnosticVMOptions"

// startsUnlocked reports whether a variable unlocks the diagnostic options before the JVM reads its arguments.
// It reads _JAVA_OPTIONS after them, and only the command java of Java 9 or later knows JDK_JAVA_OPTIONS.
func (j *JVM) startsUnlocked() (unlocked bool) {
	early := []string{"JAVA_TOOL_OPTIONS"}
	if j.version() >= 9 && !j.isTool() {
		early = append(early, "JDK_JAVA_OPTIONS")
	}
	for _, option := range j.optionsIn(early) {
		if flagOf(option) == unlock {
			unlocked = option == "-XX:+"+unlock
		}
	}
	return unlocked
}

// A JVM has one carrier of virtual threads for each processor, and a late thread keeps its own, so none could overtake it.
// Runs without delays get more carriers too, because they share their start-up with the others.
const carriers, firstWithVirtualThreads = "-Djdk.virtualThreadScheduler.parallelism=", 19

// leanOptions returns our options for the JVM, which are none if it has them all, as when the launcher executes itself again.
func (j *JVM) leanOptions(scale float64) []string {
	version, users := j.version(), j.userOptions()
	options := slices.Concat(leanJVM, thresholds(scale), []jvmOption{j.counters()})
	if scale == warmUpScale {
		options = append(options, warmUpOptions...)
	}
	if j.IsDelayed { // taking a biased lock from a thread waits until its delay is over
		options = append(options, jvmOption{text: "-XX:-UseBiasedLocking", last: 14})
	}
	setsCarriers := func(option string) bool { return strings.HasPrefix(option, carriers) }
	var plain, diagnostic []string
	if j.HasCarriers && version >= firstWithVirtualThreads && !j.isTool() && !slices.ContainsFunc(users, setsCarriers) {
		plain = append(plain, carriers+"8")
	}
	if scale == clientScale && j.rehearses() {
		plain = append(plain, j.rehearsalOptions()...)
	}
	for _, o := range options {
		isKnown := version >= o.first && (o.last == 0 || version <= o.last)
		switch {
		case !isKnown || setsFlag(users, flagOf(o.text)):
		case o.isDiagnostic:
			diagnostic = append(diagnostic, o.text)
		default:
			plain = append(plain, o.text)
		}
	}
	if len(diagnostic) > 0 && !j.startsUnlocked() { // the user's own must stay locked
		diagnostic = slices.Concat([]string{"-XX:+" + unlock}, diagnostic, []string{"-XX:-" + unlock})
	}
	if version > newestJDK {
		plain = slices.Insert(plain, 0, "-XX:+IgnoreUnrecognizedVMOptions")
	}
	return append(plain, diagnostic...)
}

// Launch returns how a JVM on the program's host is started. A health check gets no class-data archive, and does not warm up.
func (p *Program) Launch(j *JVM, isCheck bool) (l Launch) {
	if j.version() == 0 {
		return l
	}
	options := j.leanOptions(p.compileScale(j, isCheck))
	if j.InBoot && parseCommandLine(j.Args).main == libraryMain {
		options = append(options, bootOption)
	}
	var shared sharing
	switch {
	case j.isTool():
		for i := range options {
			options[i] = "-J" + options[i]
		}
	case isCheck || !j.canShare():
	case p.JVMOptions != nil:
		shared.options = append(p.JVMOptions(&j.Program), quiet)
	case p.Archives != nil:
		shared = p.Archives.share(j)
	}
	if i := slices.Index(options, fixedArchive); i >= 0 && shared.relocated {
		options[i] = relocatedArchive
	}
	l = Launch{Of: j, Args: slices.Concat(j.Args[:1], options, shared.options), Replaced: 1, Unlisted: shared.unlisted}
	if at := parseCommandLine(j.Args).classPathAt; at > 0 && shared.classPath != "" {
		l.Args, l.Replaced = slices.Concat(l.Args, j.Args[1:at], []string{shared.classPath}), at+1
	}
	return l
}

// managesSharing are the beginnings of the options with which the JVM would refuse our archive, ignore it or warn about it.
// An argument file may have any of them.
var managesSharing = []string{
	"@", "-Xshare", "-XX:SharedArchiveFile", "-XX:SharedClassListFile", "-XX:DumpLoadedClassList", "-XX:ArchiveClasses", "-XX:AOT",
	"-XX:+AutoCreateSharedArchive", "-XX:+UseCompactObjectHeaders", "-XX:-UseCompressed", "-XX:+UseZGC", "-Xbootclasspath", "-javaagent",
	"-Djava.system.class.loader", "--module", "--patch-module", "--upgrade-module", "--limit-modules", "--source",
}

// canShare reports whether the JVM runs a program, and can use a class-data archive from zoobreak.
func (j *JVM) canShare() bool {
	const firstWithApplicationArchives = 10
	excludes := func(option string) bool {
		begins := func(prefix string) bool { return strings.HasPrefix(option, prefix) }
		return option == "-p" || option == "-m" || slices.ContainsFunc(managesSharing, begins)
	}
	return j.version() >= firstWithApplicationArchives && parseCommandLine(j.Args).hasMain && !slices.ContainsFunc(j.userOptions(), excludes)
}

// WithoutToolOptions returns an environment without the value that stored plans have in JAVA_TOOL_OPTIONS.
func WithoutToolOptions(env []string) []string {
	return slices.DeleteFunc(env, func(entry string) bool { return entry == "JAVA_TOOL_OPTIONS="+fixed["JAVA_TOOL_OPTIONS"] })
}
