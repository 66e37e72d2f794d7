package frames

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// InDependency is the origin of a frame in an installed or well-known library. The user's frames have history.InLibrary.
const InDependency history.Origin = "dependency"

// Deadlock is the history.Group.State of a thread that the JVM has found in a deadlock.
const Deadlock = "deadlock"

// IsUsers reports whether a frame may be in the user's code. That of a Java library which is not listed here counts too.
func IsUsers(s history.Site) bool { return s.Origin == history.InLibrary || s.Origin == history.InTest }

// IsTestFile reports whether a file of Java or Python is named as test runners expect.
func IsTestFile(file string) bool { return testFile.MatchString(path.Base(file)) }

var testFile = regexp.MustCompile(`^(test_.*|.*_test)\.py$|^(Test[A-Z].*|.*(Tests?|TestCase|IT))\.(java|kt|scala|groovy)$`)

// javaLibraries are the packages that commonly stand between a user's code and the JDK.
var javaLibraries = []string{
	"javax.", "jakarta.", "com.sun.", "kotlin.", "kotlinx.", "scala.", "clojure.", "groovy.", "org.codehaus.groovy.",
	"junit.", "org.junit.", "org.opentest4j.", "org.assertj.", "org.hamcrest.", "org.testng.", "org.mockito.", "org.awaitility.",
	"org.apache.maven.", "org.gradle.", "worker.org.gradle.",
	"org.slf4j.", "ch.qos.logback.", "org.apache.log4j.", "org.apache.logging.", "org.apache.commons.",
	"com.google.common.", "com.google.gson.", "com.google.inject.", "com.google.protobuf.", "com.fasterxml.", "org.springframework.",
	"io.netty.", "io.grpc.", "okhttp3.", "okio.", "org.apache.http.", "org.apache.hc.", "org.eclipse.jetty.", "reactor.", "io.reactivex.",
	"org.apache.jute.", "org.I0Itec.zkclient.", "io.etcd.jetcd.", "redis.clients.", "io.lettuce.", "org.redisson.",
	"org.postgresql.", "com.mysql.", "com.zaxxer.hikari.", "org.apache.kafka.clients.",
}

// relocatable matches ZooKeeper and Curator, also if a build has moved them below another package.
var relocatable = regexp.MustCompile(`(^|\.)org\.apache\.(zookeeper|curator)\.|\.shaded\.(.*\.)?(zookeeper|curator)\d*\.`)

// IsOfZooKeeperClient reports whether a frame is in ZooKeeper, Curator, ZkClient or kazoo.
func IsOfZooKeeperClient(s history.Site) bool {
	if s.Origin != InDependency {
		return false
	}
	pkg := s.Package + "."
	return relocatable.MatchString(pkg) || strings.HasPrefix(pkg, "org.I0Itec.zkclient.") || strings.Contains(s.File, "/kazoo/")
}

func isOfJDK(name string) bool {
	return strings.HasPrefix(name, "java.") || strings.HasPrefix(name, "jdk.")
}

// javaOrigin takes a package with a dot at its end.
func javaOrigin(pkg string) history.Origin {
	within := func(prefix string) bool { return strings.HasPrefix(pkg, prefix) }
	switch {
	case isOfJDK(pkg) || within("sun."):
		return history.InStandard
	case within("zoobreak."):
		return history.InSimulator
	case slices.ContainsFunc(javaLibraries, within) || relocatable.MatchString(pkg):
		return InDependency
	}
	return history.InLibrary
}

var (
	pythonStandard = regexp.MustCompile(`^<frozen |/lib/python[\d.]+/`)
	pythonLibrary  = regexp.MustCompile(`-packages/|/lib(64)?/python[\d.]+t?/|\.(egg|whl)/|/(_pytest|pluggy)/|/bin/py\.?test[-\d]*$|` +
		`/kazoo/(client\.py|retry\.py|handlers/|protocol/|recipe/)`) // a copy of kazoo, but not a project in a directory of that name
)

func pythonOrigin(file string) history.Origin {
	switch dir, name := path.Split(file); {
	case pythonStandard.MatchString(file) && !strings.Contains(file, "-packages/"):
		return history.InStandard
	case path.Base(dir) == "zoobreak" && (strings.HasPrefix(name, "_") || name == "pytest_plugin.py"):
		return history.InSimulator
	case pythonLibrary.MatchString(file):
		return InDependency
	}
	return history.InLibrary
}
