package apachezk

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

var jars = []string{"zookeeper", "zookeeper-jute", "slf4j-api", "slf4j-nop", "metrics-core", "snappy-java"}

// Test is the part of testing.TB that Run uses.
type Test interface {
	Helper()
	Context() context.Context
	Skip(args ...any)
	Fatalf(format string, args ...any)
}

// Run runs a single-file Java program with ZooKeeper on its class path, and returns its standard
// output. It skips the test if Debian's libzookeeper-java or a JDK is not installed.
func Run(t Test, source string, args ...string) string {
	t.Helper()
	var path []string
	for _, name := range jars {
		path = append(path, filepath.Join("/usr/share/java", name+".jar"))
	}
	_, noJar := os.Stat(path[0])
	if _, noJDK := exec.LookPath("javac"); noJar != nil || noJDK != nil {
		t.Skip("needs the Debian packages libzookeeper-java and default-jdk-headless")
	}
	native, _ := filepath.Glob("/usr/lib/*/jni") // only Debian's own JDK looks there for the library of snappy-java
	java := []string{
		"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dfile.encoding=UTF-8", "-Djava.library.path=" + strings.Join(native, ":"),
		"-cp", strings.Join(path, ":"), source,
	}
	cmd := exec.CommandContext(t.Context(), "java", append(java, args...)...)
	cmd.Env = append(os.Environ(), "LC_ALL=C.UTF-8")
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("java %s: %v\n%s%s", source, err, out, &stderr)
	}
	return string(out)
}
