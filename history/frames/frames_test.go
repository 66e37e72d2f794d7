package frames

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
)

func TestParse(t *testing.T) {
	const user, std = history.InLibrary, history.InStandard
	for _, c := range []struct {
		text, name, file string
		line             int
		origin           history.Origin
	}{
		{"\tat a.b.Gate.pass(Gate.java:41)", "a.b.Gate.pass", "a/b/Gate.java", 41, user},
		{"\tat app//Main.lambda$main$0(Main.java:9) ~[app.jar:?]", "Main.lambda$main$0", "Main.java", 9, user},
		{"\tat a.T.holds the lock(T.kt:3)", "a.T.holds the lock", "a/T.kt", 3, user},
		{"\tat Main$$Lambda$1/0x0000a08.run(Unknown Source)", "Main$$Lambda$1/0x0000a08.run", "Unknown Source", 0, user},
		{"\tat java.base/java.lang.Thread.run(Thread.java:840)", "java.lang.Thread.run", "java/lang/Thread.java", 840, std},
		{"\tat javax.net.S.get(java.base@17.0.1/S.java:5)", "javax.net.S.get", "javax/net/S.java", 5, std},
		{"\tat x.shaded.org.apache.curator.R.call(R.java:2)", "x.shaded.org.apache.curator.R.call", "x/shaded/org/apache/curator/R.java", 2, InDependency},
		{"\tat com.acme.zookeeper.R.call(R.java:2)", "com.acme.zookeeper.R.call", "com/acme/zookeeper/R.java", 2, user},
		{"\tat zoobreak.Zoobreak.fail(Zoobreak.java:2)", "zoobreak.Zoobreak.fail", "zoobreak/Zoobreak.java", 2, history.InSimulator},
		{`  File "/app/a.py", line 3, in poll`, "a.py:poll", "/app/a.py", 3, user},
		{`  File "/kazoo/lock.py", line 3, in poll`, "lock.py:poll", "/kazoo/lock.py", 3, user},
		{`  File "/app/kazoo/recipe/lock.py", line 3, in get`, "lock.py:get", "/app/kazoo/recipe/lock.py", 3, InDependency},
		{`  File "/usr/lib/python3.11/queue.py", line 7 in get`, "queue.py:get", "/usr/lib/python3.11/queue.py", 7, std},
		{`  File "/v/lib/python3.9/site-packages/k.py", line 7, in get`, "k.py:get", "/v/lib/python3.9/site-packages/k.py", 7, InDependency},
	} {
		f, ok := Parse(c.text)
		assert.True(t, ok, c.text)
		assert.Equal(t, []any{c.name, c.file, c.line, c.origin}, []any{f.Name(), f.File, f.Line, f.Origin}, c.text)
	}
	for _, text := range []string{"", "at a.B.c(B.java:1)", "    at poll (/app/a.js:3:9)", "\t... 3 more", "\t- locked <0x1> (a a.B)"} {
		_, ok := Parse(text)
		assert.False(t, ok, text)
	}
}
