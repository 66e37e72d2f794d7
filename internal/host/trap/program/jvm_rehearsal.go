package program

import (
	"fmt"
	"slices"
)

// A client spends about half of its time in a few hundred methods of the JDK, which its start-up hardly calls. So the class
// Rehearsal of zoobreak's library calls them before the test, and they get low thresholds. All copies of the snapshot then
// share the compiled code. A method that is listed here and not rehearsed is compiled again in each copy that calls it often.

// libraryMain is the main class with which zoobreak's library runs a test.
const libraryMain = "zoobreak.SimulatedTest"

// rehearsedGroup has patterns of HotSpot's CompileCommand. None may match a method that reports need interpreted: see warmUpOptions.
type rehearsedGroup struct {
	calls   float64 // after which a method is compiled; Rehearsal makes a few more
	methods []string
}

var rehearsed = []rehearsedGroup{
	{calls: 30, methods: []string{ // these go with system calls, which each restored run replays
		"sun.nio.ch.EPoll*::*", "sun.nio.ch.Select*::*", "sun.nio.ch.EventFD::*",
		"sun.nio.ch.IOUtil::*", "sun.nio.ch.Util*::*", "sun.nio.ch.FileDispatcherImpl::*",
		"java.nio.channels.spi.Abstract*::*", "java.nio.channels.SelectionKey::*",
		"java.lang.Thread::blockedOn", "java.lang.Thread::currentThread", "java.lang.Object::getClass",
	}},
	{calls: 450, methods: []string{
		"java.nio.Buffer*::*", "java.nio.ByteBuffer::*", "java.nio.HeapByteBuffer::*", "java.nio.MappedByteBuffer::*",
		"java.nio.DirectByteBuffer::*", "java.io.Data*::*", "java.io.ByteArray*::*", "jdk.internal.misc.*::*",
		"java.lang.String*::*", "java.lang.AbstractStringBuilder::*", "java.lang.Integer::*", "java.lang.Long::*",
		"java.lang.ThreadLocal*::*", "java.lang.ref.Reference::*",
		"java.lang.System::nanoTime", "java.lang.System::arraycopy", "java.lang.Object::hashCode",
		"java.util.Array*::*", "java.util.HashMap*::*", "java.util.HashSet::*", "java.util.LinkedList::*", "java.util.Objects::*",
		"java.util.concurrent.ConcurrentHashMap::*", "java.util.concurrent.Linked*::*", "java.util.concurrent.locks.*::*",
		"java.util.concurrent.atomic.AtomicLong::*", "java.util.concurrent.TimeUnit::*",
	}},
}

// rehearses is false for a restart after the branch, which no snapshot shares.
func (j *JVM) rehearses() bool {
	const firstWithScaling = 9
	if !j.MayRehearse || !j.InStartup || j.isTool() || parseCommandLine(j.Args).main != libraryMain {
		return false
	}
	return j.version() >= firstWithScaling && !slices.ContainsFunc(j.userOptions(), maySteerCompiler)
}

// rehearsalOptions scale down the thresholds that clientScale has raised.
func rehearsalOptions() []string {
	options := []string{"-Dzoobreak.internal.rehearse", "-XX:CompileCommand=quiet"}
	for _, group := range rehearsed {
		scale := group.calls / (usualInvocations * clientScale)
		for _, method := range group.methods {
			options = append(options, fmt.Sprintf("-XX:CompileCommand=option,%s,double,CompileThresholdScaling,%.3f", method, scale))
		}
	}
	return options
}
