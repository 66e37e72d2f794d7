package program

import (
	"fmt"
	"slices"
	"strings"
)

// A client spends about half of its time in a few hundred methods of the JDK, which its start-up hardly calls. So the class
// Rehearsal of zoobreak's library calls them before the test, and they get low thresholds. All copies of the snapshot then
// share the compiled code. A method that is listed here and not rehearsed is compiled again in each copy that calls it often.
//
// Invariant: the test cannot tell that there was a rehearsal. So that reads no system property, and loads no provider.

// libraryMain is the main class with which zoobreak's library runs a test.
const libraryMain = "zoobreak.SimulatedTest"

// earlyGroup has classes and single methods. A wildcard would slow down the first call of every method of the program.
// None may be a method that reports need interpreted: see warmUpOptions.
type earlyGroup struct {
	calls float64 // after which a method is compiled
	names []string
}

// selectors is the JDK's code for them. The first use of any channel fixes the provider of selectors and the settings of the network,
// which a test may still choose. So only the plans of engine 12 rehearse it.
var selectors = []string{
	"sun.nio.ch.EPoll", "sun.nio.ch.EPollSelectorImpl", "sun.nio.ch.SelectorImpl", "sun.nio.ch.SelectionKeyImpl",
	"sun.nio.ch.EventFD", "sun.nio.ch.IOUtil", "sun.nio.ch.Util", "sun.nio.ch.Util$2", "sun.nio.ch.Util$BufferCache",
	"sun.nio.ch.FileDispatcherImpl::write0", "java.nio.channels.SelectionKey", "java.nio.channels.spi.AbstractSelector",
	"java.nio.channels.spi.AbstractInterruptibleChannel::blockedOn", "java.nio.channels.spi.AbstractInterruptibleChannel::isOpen",
	"java.lang.Thread::blockedOn",
}

// fewCalls is the threshold for methods that go with system calls, which each restored run replays.
const fewCalls = 30

// rehearsed is what Rehearsal calls a few more times than its thresholds.
var rehearsed = []earlyGroup{
	{calls: fewCalls, names: []string{"java.lang.Thread::currentThread", "java.lang.Object::getClass"}},
	{calls: 450, names: []string{
		"java.nio.Buffer", "java.nio.ByteBuffer", "java.nio.HeapByteBuffer", "java.nio.MappedByteBuffer", "java.nio.DirectByteBuffer",
		"java.io.DataInputStream", "java.io.DataOutputStream", "java.io.ByteArrayInputStream", "java.io.ByteArrayOutputStream",
		"jdk.internal.misc.Unsafe", "jdk.internal.misc.ScopedMemoryAccess",
		"java.lang.String", "java.lang.StringLatin1", "java.lang.StringCoding", "java.lang.StringConcatHelper",
		"java.lang.StringBuilder", "java.lang.AbstractStringBuilder", "java.lang.Integer", "java.lang.Long",
		"java.lang.ThreadLocal", "java.lang.ThreadLocal$ThreadLocalMap", "java.lang.ref.Reference",
		"java.lang.System::nanoTime", "java.lang.System::arraycopy", "java.lang.Object::hashCode",
		"java.util.Arrays", "java.util.Objects", "java.util.ArrayDeque", "java.util.ArrayList", "java.util.ArrayList$Itr",
		"java.util.LinkedList", "java.util.HashSet", "java.util.HashMap", "java.util.HashMap$KeySet",
		"java.util.HashMap$HashIterator", "java.util.HashMap$KeyIterator",
		"java.util.concurrent.ConcurrentHashMap", "java.util.concurrent.LinkedBlockingDeque", "java.util.concurrent.LinkedBlockingQueue",
		"java.util.concurrent.atomic.AtomicLong", "java.util.concurrent.TimeUnit",
		"java.util.concurrent.locks.ReentrantLock", "java.util.concurrent.locks.ReentrantLock$Sync",
		"java.util.concurrent.locks.ReentrantLock$NonfairSync", "java.util.concurrent.locks.AbstractQueuedSynchronizer",
		"java.util.concurrent.locks.AbstractQueuedSynchronizer$ConditionObject",
	}},
}

const zooKeeperPackage = "org.apache.zookeeper."

// perRequest is the rest of what each request goes through. It needs a socket or the program's properties, so it cannot be
// rehearsed. Only a long run makes enough calls to compile it, and goes on for long enough to gain by that.
var perRequest = earlyGroup{calls: 1500, names: []string{
	"sun.nio.ch.SocketChannelImpl", "sun.nio.ch.SocketDispatcher", "sun.nio.ch.NativeThread",
	"org.apache.jute.BinaryInputArchive", "org.apache.jute.BinaryOutputArchive",
	zooKeeperPackage + "ClientCnxnSocket", zooKeeperPackage + "ClientCnxnSocketNIO", zooKeeperPackage + "ClientCnxn$Packet",
	zooKeeperPackage + "ClientCnxn$SendThread::readResponse", zooKeeperPackage + "ClientCnxn$SendThread::tunnelAuthInProgress",
	zooKeeperPackage + "ClientCnxn::finishPacket", zooKeeperPackage + "server.ByteBufferInputStream",
	zooKeeperPackage + "proto.RequestHeader", zooKeeperPackage + "proto.ReplyHeader",
	zooKeeperPackage + "common.PathUtils", zooKeeperPackage + "common.Time",
}}

// rehearses is false for a cold restart after the branch, which no snapshot shares. It is also false for a JVM with an agent or
// a module path, which may replace or watch the rehearsed classes.
func (j *JVM) rehearses() bool {
	if !j.MayRehearse || !j.InStartup && !j.InBoot || j.isTool() || parseCommandLine(j.Args).main != libraryMain {
		return false
	}
	if !j.canShare() || slices.ContainsFunc(j.userOptions(), maySteerCompiler) {
		return false
	}
	return !j.RehearsesSelectors || !j.maySetReadOnce()
}

// rehearsalOptions scale down the thresholds that clientScale has raised. Each compilation would wake a second compiler thread
// in vain, and each restored run would replay that.
func (j *JVM) rehearsalOptions() []string {
	request, selectorCalls := "-Dzoobreak.internal.rehearseInMemory", perRequest.calls
	if j.RehearsesSelectors {
		request, selectorCalls = "-Dzoobreak.internal.rehearse", fewCalls
	}
	options := []string{request, "-XX:CICompilerCount=1", "-XX:CompileCommand=quiet"}
	for _, group := range slices.Concat([]earlyGroup{{selectorCalls, selectors}}, rehearsed, []earlyGroup{perRequest}) {
		scale := group.calls / (usualInvocations * clientScale)
		for _, name := range group.names {
			if !strings.Contains(name, "::") {
				name += "::*"
			}
			options = append(options, fmt.Sprintf("-XX:CompileCommand=option,%s,double,CompileThresholdScaling,%.3f", name, scale))
		}
	}
	return options
}
