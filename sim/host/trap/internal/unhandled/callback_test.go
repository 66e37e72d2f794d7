package unhandled

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/frames"
)

const (
	cache    = "org.apache.curator.framework.recipes.cache.TreeCache"
	full     = "acme.FullException: a"
	listener = java + "\tat " + cache + ".callListeners(TreeCache.java:8)\n\tat java.base/java.lang.Thread.run(Thread.java:9)\n"
	escaped  = "callback " + full + " (Worker.java:7)"
)

// threadIn returns a thread whose logger was called by the methods, innermost first.
func threadIn(methods ...string) (p printer) {
	for _, m := range append([]string{"java.io.PrintStream.write", "org.slf4j.Logger.error"}, methods...) {
		p.stack = append(p.stack, frames.Java(m, "A.java", 1))
	}
	return p
}

func TestAListenersExceptionCountsIfItsLibraryLogsIt(t *testing.T) {
	library, user, appender := threadIn(cache+".handle"), threadIn("acme.Worker.poll", cache+".callListeners"), threadIn()
	for _, c := range []struct {
		printer      Printer
		output, want string
	}{
		{library, full + listener, escaped},
		{library, "any words\n" + full + listener, escaped},
		{threadIn(cache+".handle", "acme.Main.main"), full + listener, escaped},
		{library, "acme.Worker$Full: a" + listener, "callback acme.Worker$Full: a (Worker.java:7)"},
		{library, "Listener (a) threw an exception\n" + full + listener, "callback " + full + " (Worker.java:7)"},
		{library, "java.lang.AssertionError: a" + listener, "check java.lang.AssertionError: a (Worker.java:7)"},
		{library, "java.lang.InterruptedException" + listener, ""},
		{library, full + "\n\tat " + cache + ".start(TreeCache.java:2)" + java, ""},
		{library, "Exception in thread \"a\" " + full + listener, ""},
		{user, "[Curator-TreeCache-0] WARN acme.Worker - will retry\n" + full + listener, ""},
		{user, "WARN acme.Worker - org.apache.zookeeper.KeeperException: no\n" + full + listener, ""},
		{appender, "ERROR " + cache + " - \n" + full + listener, escaped},
		{nil, "ERROR 1 --- [main] o.a.c.f.imps.CuratorFrameworkImpl : Watcher exception\n" + full + listener, escaped},
		{nil, full + listener, ""},
	} {
		assert.Equal(t, c.want, summary(printedBy(c.printer, c.output)), c.output)
	}
}

func TestATracebackThatBeginsInKazooIsOfACallback(t *testing.T) {
	const begin, own = "Traceback (most recent call last):\n", "  File \"/app/a.py\", line 5, in changed\n"
	const recipe = "  File \"/usr/lib/python3/dist-packages/kazoo/recipe/cache.py\", line 2, in publish\n"
	assert.Equal(t, "callback OSError: (a.py:5)", summary(listOf("any words\n"+begin+recipe+own+"OSError", false)))
	assert.Empty(t, summary(listOf(begin+own+recipe+own+"OSError", false)), "the program has caught it")
	assert.Empty(t, summary(listOf(begin+recipe+"OSError", false)))
}
