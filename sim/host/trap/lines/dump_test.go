package lines

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestDumpFindsWhereTheMainThreadWaits(t *testing.T) {
	for want, text := range map[string]string{
		"gate.py:wait": `Fatal Python error: Aborted

Thread 0x00007ffff6a006c0 (most recent call first):
  File "/app/pump.py", line 9 in run

Current thread 0x00007ffff7c98040 (most recent call first):
  File "/usr/lib/python3.11/threading.py", line 320 in wait
  File "/usr/lib/python3/dist-packages/lib/gate.py", line 52 in wait
  File "/app/main.py", line 7 in <module>
`,
		"Gate.java:org.example.Gate.pass": `Full thread dump OpenJDK 64-Bit Server VM:

"main" #1 prio=5 os_prio=0 cpu=1.00ms elapsed=9.00s tid=0x7ffff0 nid=0x3ea in Object.wait()  [0x7ffff6]
   java.lang.Thread.State: WAITING (on object monitor)
	at java.lang.Object.wait(java.base@17.0.15/Native Method)
	- waiting on <0x00000000fa> (a org.example.Gate)
	at org.example.Gate.pass(Gate.java:41)
	at Main.main(Main.java:9)

"pump" #9 daemon prio=5
	at Pump.run(Pump.java:3)
`,
		"gate.go:gate.(*Gate).Pass": `SIGQUIT: quit

goroutine 1 gp=0xc000002380 m=nil [sync.Mutex.Lock, 2 minutes]:
internal/sync.(*Mutex).lockSlow(0xc00001)
	/go/src/internal/sync/mutex.go:149 +0x15d fp=0xc0 sp=0xc0 pc=0x47
sync.(*Mutex).Lock(...)
	/go/src/sync/mutex.go:46
example.com/gate.(*Gate).Pass(0xc00001)
	/src/gate/gate.go:17 +0x25

goroutine 18 [select]:
main.pump()
	/src/main.go:30 +0x25
`,
	} {
		var d Dump
		for line := range strings.SplitSeq(text, "\n") {
			d.Read(line)
		}
		require.Equal(t, want, d.Main().Place())
		require.NotContains(t, strings.ToLower(d.Main().Stack[len(d.Main().Stack)-1].String()), "pump", "a frame of another thread")
	}
}

func TestDumpShowsADeadlockAndTheUsersThreads(t *testing.T) {
	const worker = "\tat java.lang.Object.wait(java.base@25/Native Method)\n\tat a.Pool.take(Pool.java:8)\n\n"
	const stuck = "\tat a.Bank.move(Bank.java:5)\n\t- waiting to lock <0x1> (a java.lang.Object)\n"
	text := "\"main\" #3 [7] prio=5\n\tat a.Main.main(Main.java:9)\n\n" +
		"\"zk\" #4 daemon\n\tat org.apache.zookeeper.ClientCnxn$EventThread.run(ClientCnxn.java:1)\n\n" +
		"\"w1\" #5 prio=5\n" + worker + "\"w2\" #6 prio=5\n" + worker + "\"x\" #7 prio=5\n" + stuck + "\n\"y\" #8 prio=5\n" + stuck +
		"\nFound one Java-level deadlock:\n\"x\":\n  waiting to lock monitor 0x1 (object 0x2, a java.lang.Object),\n\n" +
		"Java stack information for the threads listed above:\n\"x\":\n" + stuck + "\"y\":\n" + stuck
	var d Dump
	for line := range strings.SplitSeq(text, "\n") {
		d.Read(line)
	}
	var got []history.Group
	for _, g := range d.Groups() {
		g.Stack = nil
		got = append(got, g)
	}
	require.Equal(t, []history.Group{
		{Count: 1, Thread: "x", State: "deadlock"}, {Count: 1, Thread: "y", State: "deadlock"}, {Count: 1, Main: true}, {Count: 2, Thread: "w1"},
	}, got)
	require.Equal(t, "a.Bank.move", d.Deadlock()[0].Caller())
}
