package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// forJUnit lets a test of JUnit run without Maven.
var forJUnit = []string{
	"org.junit.jupiter:junit-jupiter:5.13.4",
	"org.junit.platform:junit-platform-console:1.13.4",
	"com.github.zoobreak:zoobreak:0.1.0-SNAPSHOT",
}

// release is a bug's library in one version.
type release struct {
	*bug
	version string
}

func (r release) libraries() (all []string) {
	for _, library := range r.Libraries {
		all = append(all, strings.ReplaceAll(library, "VERSION", r.version))
	}
	if r.isJUnit() {
		all = append(all, forJUnit...)
	}
	return all
}

// home is where the libraries are installed. Releases with the same ones share it.
func (r release) home() string {
	sum := sha256.Sum256([]byte(strings.Join(r.libraries(), " ")))
	return filepath.Join(*outDir, "libraries", fmt.Sprintf("%s-%x", r.version, sum[:4]))
}

// installed is what an installation leaves: Python's packages, a Go module, or a file with the class path.
func (r release) installed() string { return filepath.Join(r.home(), "installed") }

// install gets the releases that are missing. Maven starts once for all of them.
func install(bugs []*bug) error {
	var modules []string
	for _, b := range bugs {
		for _, r := range []release{{b, b.Affected}, {b, b.Fixed}} {
			_, err := os.Stat(r.installed())
			switch module := "<module>" + filepath.Base(r.home()) + "</module>"; {
			case err == nil || r.version == "" || slices.Contains(modules, module):
				continue
			case r.isGo():
				err = r.installModule()
			case r.isPython():
				err = runTool("python3", append([]string{"-m", "pip", "install", "--target", r.installed()}, r.libraries()...)...)
			default:
				modules = append(modules, module)
				err = writePOM(r.home(), r.dependencies())
			}
			if err != nil {
				return err
			}
		}
	}
	if len(modules) == 0 {
		return nil
	}
	parent := filepath.Join(*outDir, "libraries")
	if err := writePOM(parent, "<modules>"+strings.Join(modules, "")+"</modules>"); err != nil {
		return err
	}
	const goal = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath"
	return runTool("mvn", "-B", "-q", "--fail-at-end", "-f", parent, goal, "-Dmdep.outputFile=installed")
}

// dependencies leaves out other back ends for logs, so that all programs print only their errors.
func (r release) dependencies() string {
	const dependency = `<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>%s</dependency>`
	const exclusions = `<exclusions>
		<exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
	</exclusions>`
	text := "<dependencies>"
	for _, library := range r.libraries() {
		group, rest, _ := strings.Cut(library, ":")
		artifact, version, _ := strings.Cut(rest, ":")
		text += fmt.Sprintf(dependency, group, artifact, version, exclusions)
	}
	return text + "</dependencies>"
}

func writePOM(dir, body string) error {
	const project = `<project><modelVersion>4.0.0</modelVersion>
		<groupId>reported</groupId><artifactId>%s</artifactId><version>1</version><packaging>pom</packaging>%s</project>`
	return errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(filepath.Join(dir, "pom.xml"), fmt.Appendf(nil, project, filepath.Base(dir), body), 0o644))
}

func runTool(name string, args ...string) error {
	if output, err := exec.Command(name, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", name, err, output)
	}
	return nil
}
