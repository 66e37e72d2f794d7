package main

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// javaProject is a user's project, with one checkout's library and a cache of its own.
type javaProject struct {
	checkout   *checkout
	dir        string
	classPath  string
	allWorkers bool // it has the default number of workers, and not one
}

// newJavaProject returns that of the tutorial.
func newJavaProject(c *checkout) (*javaProject, error) {
	p, err := copyJavaProject(c, "java")
	if err != nil {
		return nil, err
	}
	return p, p.compile("classes", "Tasks.java", "TasksTest.java")
}

// copyJavaProject copies a folder of testdata, and compiles only the library.
func copyJavaProject(c *checkout, folder string) (*javaProject, error) {
	dir, err := c.prepare(zoobreak)
	if err != nil {
		return nil, err
	}
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(c.module, "testdata", folder))); err != nil {
		return nil, err
	}
	p := &javaProject{checkout: c, dir: dir}
	jars, err := p.jarsOf(dir)
	if err != nil {
		return nil, err
	}
	p.classPath = "classes:zoobreak.jar:" + jars
	return p, p.buildLibrary()
}

// jarsOf returns the class path of a Maven project.
func (p *javaProject) jarsOf(project string) (string, error) {
	list := filepath.Join(p.dir, "jars")
	_, err := command{dir: project}.run("mvn", "-B", "-q", "dependency:build-classpath", "-Dmdep.outputFile="+list)
	jars, readErr := os.ReadFile(list)
	return string(jars), cmp.Or(err, readErr)
}

// addSources copies those of a Maven project that has one package, and returns them.
func (p *javaProject) addSources(project string) ([]string, error) {
	if err := os.CopyFS(filepath.Join(p.dir, "src"), os.DirFS(filepath.Join(project, "src"))); err != nil {
		return nil, err
	}
	return filepath.Glob(filepath.Join(p.dir, "src", "*", "java", "*", "*.java"))
}

func (p *javaProject) buildLibrary() error {
	root := filepath.Join(p.checkout.source, "cmd", "zoobreak", "packages", "java")
	sources, _ := filepath.Glob(filepath.Join(root, "src", "main", "java", "zoobreak", "*.java")) // the pattern is valid
	if !slices.ContainsFunc(sources, func(file string) bool { return filepath.Base(file) == "Zoobreak.java" }) {
		sources = append(sources, filepath.Join(root, "Zoobreak.java"))
	}
	frameworks, err := p.jarsOf(root) // it supports more of them than a project has
	if err != nil {
		return err
	}
	library := javaProject{dir: p.dir, classPath: frameworks}
	if err := library.compile("library", append([]string{"--release", "8"}, sources...)...); err != nil {
		return err
	}
	_, err = command{dir: p.dir}.run("jar", "cf", "zoobreak.jar", "-C", "library", ".", "-C", filepath.Join(root, "src", "main", "resources"), ".")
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
	env := []string{"XDG_CACHE_HOME=" + filepath.Join(p.checkout.module, "cache"), "ZOOBREAK_BINARY=" + p.checkout.binary(zoobreak)}
	if !p.allWorkers {
		env = append(env, "ZOOBREAK_WORKERS=1")
	}
	launcher := []string{"-XX:TieredStopAtLevel=1", "-cp", p.classPath, "org.junit.platform.console.ConsoleLauncher", "execute", "-c", class}
	return command{dir: p.dir, env: env, exit: exit}.run(slices.Concat(offline, []string{"java"}, options, launcher)...)
}

func (p *javaProject) fix() error {
	const transaction = "zk.transaction().forOperations(zk.transactionOp().delete().forPath(from), zk.transactionOp().create().forPath(to));"
	err := p.replace("Tasks.java", "zk.create().forPath(to);", transaction, "zk.delete().forPath(from);", "")
	return cmp.Or(err, p.compile("classes", "Tasks.java"))
}

// replace edits a file by pairs of old and new text.
func (p *javaProject) replace(name string, pairs ...string) error {
	file := filepath.Join(p.dir, name)
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, []byte(strings.NewReplacer(pairs...).Replace(string(text))), 0o666)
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
