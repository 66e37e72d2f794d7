package processes

import (
	"cmp"
	"os"
	"path"
	"regexp"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// UnreadJVM describes the JVM of a process that cannot be read.
func UnreadJVM(t Thread, reason error) recorded.UnreadRuntime {
	return recorded.UnreadRuntime{Name: cmp.Or(javaRelease(t.Maps()), "this JVM"), Reason: reason.Error()}
}

var (
	// javaHome finds a library that the launcher of every JDK loads, whichever JVM it has.
	javaHome     = regexp.MustCompile(`(?m) (/.*?)(?:/jre)?/lib/(?:\w+/){0,2}libjli\.so$`)
	releaseEntry = regexp.MustCompile(`(?m)^(\w+)="?([^"\r\n]*)`)
)

// javaRelease returns a name such as "Java 25.0.1 of Eclipse Adoptium", or "". Maps is the content of /proc/PID/maps.
func javaRelease(maps []byte) string {
	home := javaHome.FindSubmatch(maps)
	if home == nil {
		return ""
	}
	text, _ := os.ReadFile(path.Join(string(home[1]), "release")) // not every JDK has it
	entries := map[string]string{}
	for _, m := range releaseEntry.FindAllStringSubmatch(string(text), -1) {
		entries[m[1]] = m[2]
	}
	version, vendor := entries["JAVA_VERSION"], entries["IMPLEMENTOR"]
	switch {
	case version == "":
		return ""
	case vendor == "":
		return "Java " + version
	}
	return "Java " + version + " of " + vendor
}
