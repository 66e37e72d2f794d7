package program

import (
	"archive/zip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

func writeFiles(t *testing.T, dir string, files map[string]string) {
	for name, content := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o777))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o777))
	}
}

// jvmOf returns a JVM of a made-up JDK.
func jvmOf(t *testing.T, version, command string, env ...string) *JVM {
	home, library := t.TempDir(), "lib/server/libjvm.so"
	if strings.HasPrefix(version, "1.8") {
		library = "jre/lib/" + abi.JavaArch + "/server/libjvm.so"
	}
	writeFiles(t, home, map[string]string{library: "", "release": `JAVA_VERSION="` + version + `"`})
	args := strings.Fields(command)
	return &JVM{Program: Program{Path: filepath.Join(home, "bin", args[0]), Args: args, Env: env, WorkDir: home}}
}

func launched(j *JVM) string {
	l := new(Program).Launch(j, false)
	return strings.Join(append(l.Args, j.Args[l.Replaced:]...), " ")
}

func TestAJVMGetsOnlyOptionsThatItKnows(t *testing.T) {
	assert.NotRegexp(t, "Scaling|Relocation|Deflation|DynamicNumber|IgnoreUnrec", launched(jvmOf(t, "1.8.0_472", "java Main")))
	assert.Contains(t, launched(jvmOf(t, "1.8.0_472", "java Main")), "-XX:Tier3InvocationThreshold=6000")
	assert.Regexp(t, `Scaling=30 .*SamplingInterval.* -XX:-UnlockDiagnosticVMOptions Main$`, launched(jvmOf(t, "17.0.15", "java Main")))
	assert.NotRegexp(t, "SamplingInterval|IgnoreUnrec", launched(jvmOf(t, "25", "java Main")))
	assert.Regexp(t, "^java -XX:.IgnoreUnrecognizedVMOptions", launched(jvmOf(t, "31-ea", "java Main")))
	assert.Regexp(t, `^javac( -J-XX:\S+)+ A.java$`, launched(jvmOf(t, "17", "javac A.java")))
	assert.Equal(t, "java Main", launched(&JVM{Program: Program{Path: t.TempDir() + "/bin/java", Args: []string{"java", "Main"}}}), "it is no JDK's")
}

func TestOnlyAJVMOfTheSharedStartUpCompilesEarly(t *testing.T) {
	options := func(p Program, version string, inStartup, isCheck bool) string {
		j := jvmOf(t, version, "java Main")
		j.InStartup = inStartup
		return strings.Join(p.Launch(j, isCheck).Args, " ")
	}
	server := Program{WarmsUp: true}
	assert.Regexp(t, `Scaling=0\.1 -XX:Tier3BackEdgeThreshold=60000 .*exclude,\*ClientCnxn::queuePacket`, options(server, "17", true, false))
	assert.Contains(t, options(server, "1.8.0", true, false), "-XX:Tier3InvocationThreshold=20 ")
	for _, usual := range []string{options(server, "17", false, false), options(server, "17", true, true), options(Program{}, "17", true, false)} {
		assert.Contains(t, usual, "Scaling=30 -XX:Tier3BackEdgeThreshold=60000 ")
		assert.NotRegexp(t, "CompileCommand|CICompilerCount", usual)
	}
	assert.Contains(t, options(Program{IsClient: true}, "17", true, false), "Scaling=150 -XX:Tier3BackEdgeThreshold=12000 ")
}

func TestAJVMWhoseUserSteersTheCompilerDoesNotCompileEarly(t *testing.T) {
	for _, j := range []*JVM{
		jvmOf(t, "17", "java -XX:TieredStopAtLevel=4 Main"),
		jvmOf(t, "17", "java -XX:-TieredCompilation Main"),
		jvmOf(t, "17", "java -XX:CompileCommand=exclude,A::b Main"),
		jvmOf(t, "17", "java @options Main"),
		jvmOf(t, "17", "java -XX:VMOptionsFile=options Main"),
		jvmOf(t, "17", "java Main", "_JAVA_OPTIONS=-XX:TieredStopAtLevel=4"),
	} {
		j.InStartup = true
		assert.Equal(t, new(Program).Launch(j, false), (&Program{WarmsUp: true}).Launch(j, false), j.Args)
	}
}

func TestTheUsersOptionsWin(t *testing.T) {
	for _, j := range []*JVM{
		jvmOf(t, "17", "java -cp x -XX:StackShadowPages=30 Main"),
		jvmOf(t, "17", "java Main", "JDK_JAVA_OPTIONS=-Xmx1g -XX:StackShadowPages=30"),
		jvmOf(t, "17", "java Main", "JAVA_TOOL_OPTIONS=-XX:StackShadowPages=30"),
	} {
		assert.NotContains(t, launched(j), abi.FewestShadowPages)
		assert.Contains(t, launched(j), "-XX:-BackgroundCompilation")
	}
	assert.Contains(t, launched(jvmOf(t, "17", "java Main -XX:StackShadowPages=30")), abi.FewestShadowPages, "that argument is the program's")
	assert.NotContains(t, launched(jvmOf(t, "17", "java Main", "JAVA_TOOL_OPTIONS=-XX:+UnlockDiagnosticVMOptions")), "Unlock")
	once := launched(jvmOf(t, "17", "java Main"))
	assert.Equal(t, once, launched(jvmOf(t, "17", once)), "the launcher may execute itself again")
}

func TestDiagnosticOptionsAreUnlockedUnlessAnEarlierVariableDoesSo(t *testing.T) {
	const unlocks = "=-XX:+UnlockDiagnosticVMOptions"
	for _, j := range []*JVM{
		jvmOf(t, "17", "java Main", "_JAVA_OPTIONS"+unlocks),
		jvmOf(t, "1.8.0_472", "java Main", "JDK_JAVA_OPTIONS"+unlocks),
		jvmOf(t, "17", "javac A.java", "JDK_JAVA_OPTIONS"+unlocks),
		jvmOf(t, "17", "java Main", "JAVA_TOOL_OPTIONS"+unlocks, "JDK_JAVA_OPTIONS=-XX:-UnlockDiagnosticVMOptions"),
	} {
		assert.Contains(t, launched(j), "-XX:+UnlockDiagnosticVMOptions", j.Env)
	}
	assert.NotContains(t, launched(jvmOf(t, "17", "java Main", "JDK_JAVA_OPTIONS"+unlocks)), "Unlock")
}

func TestWhichJVMsCanHaveAnArchive(t *testing.T) {
	for command, want := range map[string]bool{
		"java -cp x Main -p 80 --module a": true, "java --add-opens java.base/java.lang=ALL-UNNAMED -jar a.jar": true,
		"java -version": false, "java -XX:AOTCache=a.aot Main": false, "java -p mods -m app": false, "java @args": false,
	} {
		assert.Equal(t, want, jvmOf(t, "25", command).canShare(), command)
	}
	assert.False(t, jvmOf(t, "17", "java Main", "JAVA_TOOL_OPTIONS=-javaagent:a.jar").canShare())
	assert.False(t, jvmOf(t, "1.8.0", "java Main").canShare())
}

func writeClasses(t *testing.T, jar string, names ...string) {
	f, err := os.Create(jar)
	require.NoError(t, err)
	w := zip.NewWriter(f)
	for _, name := range names {
		_, err := w.Create(name)
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	require.NoError(t, f.Close())
}

func TestAnArchiveEndsBeforeAJarWhoseClassADirectoryHides(t *testing.T) {
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{"classes/org/b/B.class": "", "classes/org/a/Own.class": "", "classes/log.properties": "", "lib/readme": ""})
	writeClasses(t, dir+"/lib/a.jar", "org/a/A.class", "log.properties", "module-info.class")
	writeClasses(t, dir+"/b.jar", "org/b/B.class")
	writeClasses(t, dir+"/versions.jar", "META-INF/versions/11/org/b/B.class")
	writeJar(t, dir+"/names-b.jar", "Class-Path: b.jar\n")
	for path, want := range map[string]string{
		"classes:lib/a.jar":                "classes:lib/a.jar",
		"classes:missing:lib/*:b.jar":      "classes:missing:lib/*",
		"b.jar:classes":                    "b.jar",
		"classes:versions.jar:lib/a.jar":   "",
		"classes:lib/a.jar:names-b.jar:x/": "classes:lib/a.jar",
	} {
		c := classPath{WorkDir: dir, Entries: strings.Split(path, ":"), Directories: []string{"classes"}}
		assert.Equal(t, want, strings.Join(c.archivable(filepath.Clean).entries, ":"), path)
	}
}

func TestTheJarsOfAnArchiveAreSearchedForSubroutinesOnce(t *testing.T) {
	dir := t.TempDir()
	a := archive{file: filepath.Join(dir, "a.jsa"), archivable: archivable{jars: []string{filepath.Join(dir, "a.jar")}}}
	writeClasses(t, a.jars[0], "a/A.class")
	assert.False(t, a.mayHaveSubroutines())
	assert.FileExists(t, a.file+subroutinesSuffix)
	writeFiles(t, dir, map[string]string{"a.jsa" + subroutinesSuffix: "true"})
	assert.True(t, a.mayHaveSubroutines())
}

func TestScriptsThatMayStartJava(t *testing.T) {
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{
		"bin/start.sh": `exec $base_dir/run-class.sh Server`, "bin/run-class.sh": `exec "$JAVA" -cp "$CLASSPATH" "$@"`, "other.sh": "exec redis-server",
	})
	for command, want := range map[string]bool{"bin/start.sh a.conf": true, "sleep 1; java Main": true, "./other.sh": false} {
		p := &Program{Path: "/bin/sh", Args: []string{"sh", "-c", command}, Dir: dir}
		assert.Equal(t, want, p.ScriptMayStartJava(), command)
	}
}

func TestOnlyTheFoldersOfUnnamedJarsOutdateAnArchive(t *testing.T) {
	p := &Program{Dir: "/project", Args: []string{"start.sh", "/args/a.jar"}, Env: []string{"CLASSPATH=classes:/cache/b.jar"}}
	for jar, want := range map[string]bool{"/args/a.jar": false, "/cache/b.jar": false, "/project/c.jar": false, "/lib/d.jar": true} {
		require.Equal(t, want, p.mayHaveSearchedFor(jar), jar)
	}
}
