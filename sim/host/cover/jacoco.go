package cover

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// agentVariable names JaCoCo's agent, if neither Maven nor Gradle has it in its usual place.
const agentVariable = "JACOCO_AGENT"

var errNoJaCoCo = errors.New("JaCoCo is missing; run mvn dependency:get -Dartifact=org.jacoco:org.jacoco.agent:0.8.16:jar:runtime, or set " +
	agentVariable + " to jacocoagent.jar")

// jacoco is the jar of JaCoCo's agent.
type jacoco struct {
	jar []byte
	// internal is the package of its classes, which has another name in each release.
	internal string
}

func findJaCoCo() (jacoco, error) {
	file := cmp.Or(os.Getenv(agentVariable), newestDownloaded())
	if file == "" {
		return jacoco{}, errNoJaCoCo
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return jacoco{}, fmt.Errorf("reading JaCoCo's agent: %w", err)
	}
	if inner, err := fs.ReadFile(openJar(content), "jacocoagent.jar"); err == nil { // as Gradle downloads it
		content = inner
	}
	found, _ := fs.Glob(openJar(content), "org/jacoco/agent/rt/*/PreMain.class") // the pattern is valid
	if len(found) == 0 {
		return jacoco{}, fmt.Errorf("%s is not JaCoCo's agent", file)
	}
	return jacoco{content, strings.ReplaceAll(path.Dir(found[0]), "/", ".")}, nil
}

// openJar takes anything else for an empty jar.
func openJar(content []byte) fs.FS {
	jar, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return &zip.Reader{}
	}
	return jar
}

func newestDownloaded() string {
	home, _ := os.UserHomeDir() // without one, nothing matches
	gradle := cmp.Or(os.Getenv("GRADLE_USER_HOME"), filepath.Join(home, ".gradle"))
	ofMaven, _ := filepath.Glob(filepath.Join(home, ".m2/repository/org/jacoco/org.jacoco.agent/*/*-runtime.jar"))
	ofGradle, _ := filepath.Glob(filepath.Join(gradle, "caches/modules-2/files-2.1/org.jacoco/org.jacoco.agent/*/*/*[0-9].jar"))
	return slices.MaxFunc(slices.Concat([]string{""}, ofMaven, ofGradle), func(a, b string) int { return slices.Compare(versionOf(a), versionOf(b)) })
}

func versionOf(jar string) []int {
	v := make([]int, 3)
	fmt.Sscanf(filepath.Base(jar), "org.jacoco.agent-%d.%d.%d", &v[0], &v[1], &v[2]) // any other name is the oldest
	return v
}
