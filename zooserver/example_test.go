package zooserver_test

import (
	"fmt"
	"log"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/zooserver"
)

// open is what an example has instead of zooserver.Start(t): a server and a client of it.
func open(options ...zooserver.Option) (*zooserver.Ensemble, *zk.Conn) {
	z, err := zooserver.Open(options...)
	if err != nil {
		log.Fatal(err)
	}
	return z, dial(z)
}

// await receives from c, with a deadline that only a hang exceeds.
func await[T any](c <-chan T) T {
	select {
	case v := <-c:
		return v
	case <-time.After(time.Minute):
		panic("nothing arrived in a minute")
	}
}

// dial lists each server twice. At the end of its list, go-zookeeper/zk fails the requests that are already queued,
// so with one address the result of a call after a disconnect would depend on timing.
func dial(z *zooserver.Ensemble) *zk.Conn {
	conn, _, err := zk.Connect(slices.Repeat(z.Addrs(), 2), time.Minute, zk.WithDialer(z.Dial), zk.WithLogger(quiet{}))
	if err != nil {
		log.Fatal(err)
	}
	return conn
}

// A test starts a server, connects with the client library it uses anyway, and compares the
// tree with what should be there.
func Example() {
	test := func(t *testing.T) {
		z := zooserver.Start(t)
		conn, _, err := zk.Connect(z.Addrs(), 10*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		conn.Create("/jobs", nil, 0, zk.WorldACL(zk.PermAll))
		if got := z.Tree().String(); got != "/jobs\n" {
			t.Errorf("there is\n%s", got)
		}
	}
	_ = test
}

// The tree as text is the same in every run, and so fit for golden files.
func ExampleEnsemble_Tree() {
	z, conn := open(zooserver.InMemory())
	defer z.Close()
	defer conn.Close()
	acl := zk.WorldACL(zk.PermAll)
	conn.Create("/jobs", []byte("v1"), 0, acl)
	conn.Create("/jobs/job-", []byte("build"), zk.FlagSequence, acl)
	conn.CreateProtectedEphemeralSequential("/jobs/worker-", nil, acl)
	conn.Set("/jobs", []byte("v2"), 0)
	fmt.Print(z.Tree())
	// Output:
	// /jobs "v2" version 1
	// /jobs/_c_GUID-worker-0000000001 ephemeral of 1
	// /jobs/job-0000000000 "build"
}

// A session that expires takes its ephemeral nodes with it.
func ExampleEnsemble_ExpireSession() {
	z, worker := open()
	defer z.Close()
	defer worker.Close()
	boss := dial(z)
	defer boss.Close()
	worker.Create("/alive", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	_, _, gone, _ := boss.ExistsW("/alive")

	if err := z.ExpireSession(worker.SessionID()); err != nil {
		log.Fatal(err)
	}
	fmt.Println(await(gone).Type)
	fmt.Printf("%q\n", z.Tree())
	// Output:
	// EventNodeDeleted
	// ""
}

// The create of a lock's node takes effect, and its reply is lost. Lock looks for the node by
// its GUID when it is connected again, finds it, and holds the lock.
func ExampleEnsemble_LoseReply() {
	z, conn := open()
	defer z.Close()
	defer conn.Close()
	conn.Create("/lock", nil, 0, zk.WorldACL(zk.PermAll))

	lost := z.LoseReply("create", "/lock/*", 1)
	lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
	fmt.Println("Lock:", lock.Lock())
	await(lost.Fired())
	fmt.Print(z.Tree())
	fmt.Println("Unlock:", lock.Unlock())
	fmt.Print(z.Tree())
	// Output:
	// Lock: <nil>
	// /lock
	// /lock/_c_GUID-lock-0000000000 ephemeral of 1
	// Unlock: <nil>
	// /lock
}

// If the answer to that search is lost as well, go-zookeeper v1.0.4 gives up: Lock fails, and
// its node stays. Nobody gets the lock until that session ends, and the caller has nothing to
// take the node away with.
func ExampleEnsemble_LoseReply_orphan() {
	z, conn := open()
	defer z.Close()
	defer conn.Close()
	conn.Create("/lock", nil, 0, zk.WorldACL(zk.PermAll))

	z.LoseReply("create", "/lock/*", 1)
	z.LoseReply("getChildren", "/lock", 1)
	lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
	fmt.Println("Lock:", lock.Lock())
	fmt.Print(z.Tree())
	fmt.Println("Unlock:", lock.Unlock())
	// Output:
	// Lock: zk: connection closed
	// /lock
	// /lock/_c_GUID-lock-0000000000 ephemeral of 1
	// Unlock: zk: not locked
}

// An event that is late is late for its client alone, and says when it was held back.
func ExampleEnsemble_DelayWatch() {
	z, conn := open(zooserver.InMemory())
	defer z.Close()
	defer conn.Close()
	conn.Create("/config", []byte("1"), 0, zk.WorldACL(zk.PermAll))
	_, _, changed, _ := conn.GetW("/config")
	writer := dial(z)
	defer writer.Close()

	late := z.DelayWatch("/config", 50*time.Millisecond)
	writer.Set("/config", []byte("2"), 0)
	await(late.Fired())
	fmt.Println("held back:", late.Firings()[0].What)
	fmt.Println(await(changed).Type)
	// Output:
	// held back: dataChanged
	// EventNodeDataChanged
}

// The others go on without the leader, and what was acknowledged is there.
func ExampleServer_Stop() {
	z, err := zooserver.Open(zooserver.Servers(3), zooserver.InMemory())
	if err != nil {
		log.Fatal(err)
	}
	defer z.Close()
	old := z.Leader()
	if err := old.Stop(); err != nil {
		log.Fatal(err)
	}
	fmt.Println("another leads:", z.Leader().ID() != old.ID())
	conn := dial(z)
	defer conn.Close()
	_, err = conn.Create("/a", nil, 0, zk.WorldACL(zk.PermAll))
	fmt.Println("created:", err)
	// Output:
	// another leads: true
	// created: <nil>
}
