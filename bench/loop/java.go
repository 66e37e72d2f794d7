package main

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// javaProject is the project of the Java tutorial, with one checkout's library and a cache of its own.
type javaProject struct {
	checkout  *checkout
	dir       string
	classPath string
}

func newJavaProject(c *checkout) (*javaProject, error) {
	dir, err := c.prepare(zoobreak)
	if err != nil {
		return nil, err
	}
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(c.module, "testdata", "java"))); err != nil {
		return nil, err
	}
	_, err = command{dir: dir}.run("mvn", "-B", "-q", "dependency:build-classpath", "-Dmdep.outputFile=jars")
	jars, readErr := os.ReadFile(filepath.Join(dir, "jars"))
	if err := cmp.Or(err, readErr); err != nil {
		return nil, err
	}
	p := &javaProject{c, dir, "classes:zoobreak.jar:" + string(jars)}
	return p, cmp.Or(p.buildLibrary(), p.compile("classes", "Tasks.java", "TasksTest.java"))
}

func (p *javaProject) buildLibrary() error {
	root := filepath.Join(p.checkout.source, "cmd", "zoobreak", "packages", "java")
	sources, _ := filepath.Glob(filepath.Join(root, "src", "main", "java", "zoobreak", "*.java")) // the pattern is valid
	if !slices.ContainsFunc(sources, func(file string) bool { return filepath.Base(file) == "Zoobreak.java" }) {
		sources = append(sources, filepath.Join(root, "Zoobreak.java"))
	}
	if err := p.compile("library", append([]string{"--release", "8"}, sources...)...); err != nil {
		return err
	}
	_, err := command{dir: p.dir}.run("jar", "cf", "zoobreak.jar", "-C", "library", ".", "-C", filepath.Join(root, "src", "main", "resources"), ".")
	return err
}

func (p *javaProject) compile(output string, args ...string) error {
	_, err := command{dir: p.dir}.run(append([]string{"javac", "-g", "-cp", p.classPath, "-d", output}, args...)...)
	return err
}

// test runs the test with JUnit's console launcher, and with only a loopback network.
func (p *javaProject) test(exit int, options ...string) (sample, error) {
	return p.testClass("TasksTest", exit, options...)
}

func (p *javaProject) testClass(class string, exit int, options ...string) (sample, error) {
	env := []string{"XDG_CACHE_HOME=" + filepath.Join(p.checkout.module, "cache"), "ZOOBREAK_BINARY=" + p.checkout.binary(zoobreak), "ZOOBREAK_WORKERS=1"}
	offline := []string{"unshare", "-rn", "sh", "-c", `ip link set lo up && exec "$@"`, "sh"}
	launcher := []string{"-XX:TieredStopAtLevel=1", "-cp", p.classPath, "org.junit.platform.console.ConsoleLauncher", "execute", "-c", class}
	return command{dir: p.dir, env: env, exit: exit}.run(slices.Concat(offline, []string{"java"}, options, launcher)...)
}

func (p *javaProject) fix() error {
	const transaction = "zk.transaction().forOperations(zk.transactionOp().delete().forPath(from), zk.transactionOp().create().forPath(to));"
	file := filepath.Join(p.dir, "Tasks.java")
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	fixed := strings.NewReplacer("zk.create().forPath(to);", transaction, "zk.delete().forPath(from);", "").Replace(string(text))
	return cmp.Or(os.WriteFile(file, []byte(fixed), 0o666), p.compile("classes", "Tasks.java"))
}

// followTutorial returns the cost of its three runs. Each uses what the one before has left.
func followTutorial(c *checkout) (steps [3]sample, _ error) {
	p, err := newJavaProject(c)
	if err == nil {
		steps[0], err = p.test(0, "-Dzoobreak.no-faults", "-Dzoobreak.seeds=1")
	}
	if err == nil {
		steps[1], err = p.test(1)
	}
	if err == nil {
		err = p.fix()
	}
	if err == nil {
		steps[2], err = p.test(0)
	}
	return steps, err
}

func tutorialCases() (cases []benchCase) {
	followed := map[*checkout][3]sample{}
	for i, name := range []string{"its first run, without faults", "its failure", "its pass after the fix"} {
		cases = append(cases, benchCase{"the Java tutorial, " + name, func(c *checkout) (_ sample, err error) {
			if _, known := followed[c]; !known {
				followed[c], err = followTutorial(c)
			}
			return followed[c][i], err
		}})
	}
	return cases
}

// firstRunOfModule has other jars than any earlier case, because its library is built anew. So it finds no archive.
func firstRunOfModule(c *checkout) (sample, error) {
	p, err := newJavaProject(c)
	if err == nil {
		err = p.compile("classes", "ModuleTest.java")
	}
	if err != nil {
		return sample{}, err
	}
	return p.testClass("ModuleTest", 0)
}
