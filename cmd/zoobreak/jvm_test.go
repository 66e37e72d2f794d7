package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// jvmScript builds a library, and a program that comes before it on the class path.
const jvmScript = `mkdir -p src/lib classes libs
cat >src/lib/Greeting.java <<END
package lib;
public class Greeting { public static String text() { return "library"; } }
END
cat >src/Main.java <<END
public class Main {
    public static void main(String[] args) {
        System.out.println("greeting of the " + lib.Greeting.text());
        System.out.println("zoobreak: reachable greeted");
        System.out.println("classes has " + new java.io.File("classes").list().length + ", path " + System.getProperty("java.class.path"));
    }
}
END
javac -d libs src/lib/Greeting.java && jar cf lib.jar -C libs . && javac -cp lib.jar -d classes src/Main.java
echo 'exec java -Xlog:class+load -cp classes:lib.jar Main' >start.sh`

func (l *libraryTest) shell(script string) {
	c := exec.Command("sh", "-ec", script)
	c.Dir = l.dir
	output, err := c.CombinedOutput()
	require.NoError(l, err, "%s", output)
}

func (l *libraryTest) outputOfOneRun() string {
	r := l.zoobreak("run", "--no-faults", "--clients", "1", "--finish")
	require.Equal(l, 0, r.code, r.err)
	return r.out
}

func TestAJVMOfAScriptHasAnArchiveThatHidesNoClassOfTheProject(t *testing.T) {
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/javac"}, "sh", "start.sh")
	if l == nil {
		return
	}
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	l.shell(jvmScript)
	output := l.outputOfOneRun()
	require.Regexp(t, `lib\.Greeting source: shared objects file`, output)
	require.Contains(t, output, "greeting of the library")
	require.Contains(t, output, "classes has 1, path classes:lib.jar")

	l.shell(`sed -i s/library/project/ src/lib/Greeting.java && javac -d classes src/lib/Greeting.java`)
	require.Contains(t, l.outputOfOneRun(), "greeting of the project")

	l.shell(`echo 'ln -s "$PWD/classes" /tmp/current; exec java -cp /tmp/current:lib.jar Main' >start.sh`)
	require.Contains(t, l.outputOfOneRun(), "greeting of the project", "through a link that only the run has")
}

func TestCommandsThatLoadTheSameClassesShareAnArchive(t *testing.T) {
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/javac"})
	if l == nil {
		return
	}
	l.shell(jvmScript)
	digestWith := func(argument string) string {
		l.program = []string{"java", "-cp", "classes:lib.jar", "Main", argument}
		return digestLine.FindString(l.outputOfOneRun())
	}
	alone := digestWith("second")
	require.NotEmpty(t, alone)
	l.shell("rm -r cache")
	digestWith("first")
	require.Equal(t, alone, digestWith("second"), "whichever has made the archive")
	archives, err := filepath.Glob(filepath.Join(l.dir, "cache/zoobreak/java/*.jsa"))
	require.NoError(t, err)
	require.Len(t, archives, 1)
}

// moduleScript builds a stand-in for JUnit's launcher, whose argument says which class of its jar it loads.
const moduleScript = `cat >Launcher.java <<END
package org.junit;
public class Launcher {
    public static void main(String[] args) throws Exception {
        Class.forName("shop." + args[0]);
        System.out.println("zoobreak: reachable loaded");
    }
}
END
echo 'package shop; class Buys { static long big = 1L << 40; static Runnable r = () -> {}; } class Sells {}' >Buys.java
mkdir -p classes/shop && seq -f classes/shop/not-listed-%g.class 7000 | xargs touch # as many as a framework has
javac -d classes Launcher.java Buys.java && jar cf shop.jar -C classes shop && rm -r classes/shop`

func TestTheTestsOfAModuleShareOneArchive(t *testing.T) {
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/javac"})
	if l == nil {
		return
	}
	l.shell(moduleScript)
	run := func(test string) string {
		l.program = []string{"java", "-Xlog:class+load", "-cp", "classes:shop.jar", "org.junit.Launcher", test}
		return l.outputOfOneRun()
	}
	alone := run("Buys")
	require.Regexp(t, `shop\.Buys\$\$Lambda\S+ source: shared objects file`, alone)
	l.shell("rm -r cache")
	require.Contains(t, run("Sells"), "shop.Sells source: shared objects file")
	require.Equal(t, digestLine.FindString(alone), digestLine.FindString(run("Buys")), "whichever has made the archive")

	l.shell("sed -i s/loaded/edited/ Launcher.java && javac -d classes Launcher.java")
	require.Contains(t, run("Buys"), "edited")
	archives, err := filepath.Glob(filepath.Join(l.dir, "cache/zoobreak/java/*.jsa"))
	require.NoError(t, err)
	require.Len(t, archives, 1)
}

func TestScriptsFindAJVMByTheArgumentsThatTheyGaveIt(t *testing.T) {
	const script = `java -agentlib:jdwp=transport=dt_socket,server=y,address=5005 -version & sleep 2
echo "it shows $(tr '\0' ' ' </proc/$!/cmdline)"; kill -9 $!; echo zoobreak: reachable end`
	if l := enterLibrary(t, []string{"/usr/bin/java"}, "sh", "-c", script); l != nil {
		require.Contains(t, l.outputOfOneRun(), "it shows java -agentlib:")
	}
}

// OTHER_JDKS lists the homes of more JDKs.
func TestAJVMStartsAsOnLinux(t *testing.T) {
	const script = `echo "first line: $("$0" -version 2>&1 | head -n 1)"; "$0" -XX:+NoSuchOption -version 2>&- || echo "it is refused"
JAVA_TOOL_OPTIONS=-Xmx99m "$0" -XX:+PrintFlagsFinal -version 2>&- | grep -w BackgroundCompilation; echo zoobreak: reachable end`
	l := enterLibrary(t, []string{"/usr/bin/java"})
	if l == nil {
		return
	}
	for _, home := range append(filepath.SplitList(os.Getenv("OTHER_JDKS")), "/usr") {
		l.program = []string{"sh", "-c", script, filepath.Join(home, "bin/java")}
		require.Regexp(t, `(?s)first line: \w+ version.*it is refused.*BackgroundCompilation +:?= false`, l.outputOfOneRun(), home)
	}
}
