package apachezk

import (
	"archive/zip"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// HomeEnv names the directory of a ZooKeeper installation. Without it Debian's is used.
const HomeEnv = "ZOOBREAK_ZOOKEEPER_HOME"

const debianJars = "/usr/share/java"

// Home returns the absolute path of that directory, or "".
func Home() string {
	home := os.Getenv(HomeEnv)
	if home != "" {
		home, _ = filepath.Abs(home) // ClassPath reports that
	}
	return home
}

// Java returns the java command: that of JAVA_HOME, or the one in PATH.
func Java() string {
	if home := os.Getenv("JAVA_HOME"); home != "" {
		return filepath.Join(home, "bin", "java")
	}
	return "java"
}

// ClassPath returns the class path of a server. The error says what to install if Java or the jars are missing.
func ClassPath() (string, error) {
	jars, err := serverJars(os.Getenv(HomeEnv))
	if _, noJava := exec.LookPath(Java()); noJava != nil {
		err = cmp.Or(err, fmt.Errorf("no Java for Apache ZooKeeper: %s is not found; install Debian's package default-jre-headless, or set JAVA_HOME", Java()))
	}
	return strings.Join(jars, ":"), err
}

// Release returns the version of the installed ZooKeeper, such as "3.8.0", or "" if its jar does not have one.
func Release() string { return releaseIn(os.Getenv(HomeEnv)) }

// DebianRelease is Release for Debian's package, whatever HomeEnv says.
func DebianRelease() string { return releaseIn("") }

// DebianClassPath returns the class path of that release.
func DebianClassPath() string {
	jars, _ := serverJars("") // DebianRelease is empty then
	return strings.Join(jars, ":")
}

func releaseIn(home string) string {
	jars, _ := serverJars(home) // ClassPath reports that
	for _, jar := range jars {
		if version := versionIn(jar); version != "" {
			return version
		}
	}
	return ""
}

func versionIn(jar string) string {
	if !strings.HasPrefix(filepath.Base(jar), "zookeeper") {
		return ""
	}
	r, err := zip.OpenReader(jar)
	if err != nil {
		return ""
	}
	defer r.Close()
	properties, _ := fs.ReadFile(r, "META-INF/maven/org.apache.zookeeper/zookeeper/pom.properties") // only the server's jar has it
	for line := range strings.Lines(string(properties)) {
		if version, ok := strings.CutPrefix(line, "version="); ok {
			return strings.TrimSpace(version)
		}
	}
	return ""
}

func serverJars(home string) ([]string, error) {
	if home == "" { // the manifest of Debian's jar names all its dependencies but a logger
		jars := []string{filepath.Join(debianJars, "zookeeper.jar"), filepath.Join(debianJars, "slf4j-simple.jar")}
		if _, err := os.Stat(jars[0]); err != nil {
			return jars, errors.New("no Apache ZooKeeper is installed: install Debian's package zookeeper, or name an unpacked release with --zookeeper DIR or " + HomeEnv)
		}
		return jars, nil
	}
	home, _ = filepath.Abs(home) // without a working directory nothing is found below
	jars := slices.Concat(jarsIn(home), jarsIn(filepath.Join(home, "lib")))
	if !slices.ContainsFunc(jars, func(jar string) bool { return strings.HasPrefix(filepath.Base(jar), "zookeeper") }) {
		return jars, fmt.Errorf("%s is no installation of Apache ZooKeeper: there is no zookeeper*.jar in it or in its lib", home)
	}
	return jars, nil
}

func jarsIn(dir string) (jars []string) {
	entries, _ := os.ReadDir(dir) // one that cannot be read has none
	for _, e := range entries {
		if filepath.Ext(e.Name()) == ".jar" {
			jars = append(jars, filepath.Join(dir, e.Name()))
		}
	}
	return jars
}
