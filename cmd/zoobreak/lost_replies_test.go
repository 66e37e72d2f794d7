package main_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The server is at ZooKeeper's usual port, where the mode must not put its own.
func TestALostReplyOfAnEmbeddedServer(t *testing.T) {
	classPath := "classes"
	for _, jar := range strings.Fields("curator-framework curator-client zookeeper zookeeper-jute guava metrics-core snappy-java slf4j-api slf4j-nop") {
		classPath = "/usr/share/java/" + jar + ".jar:" + classPath
	}
	l := enterLibrary(t, []string{"/usr/bin/javac", "/usr/share/java/curator-recipes.jar"}, "java", "-cp", classPath, "TicketsTest")
	if l == nil {
		return
	}
	require.NoError(t, os.CopyFS(l.dir, os.DirFS("testdata/lostreply")))
	l.shell("javac -d classes -cp " + classPath + " *.java")
	r := l.zoobreak("hunt", "--no-ensemble", "--with=lost-replies", "--workers=1", "--seeds=1..2", "--shrink=0")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Regexp(t, `(?s)after a lost reply in Tickets.issue.*at Tickets.java:10 Tickets.issue < TicketsTest.java:\d+.*then sends create /tickets/t0+1: ok`, r.out)
	require.NotContains(t, r.out, "Tickets.open", "the first seed loses that reply, and passes")
}
