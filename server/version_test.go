package server_test

import (
	"errors"
	"io"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/disk/memdisk"
	"github.com/zoobreak/zoobreak/net/memnet"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

// observed is what a client sees of each difference between the versions.
type observed struct {
	ExistsWithoutRead      wire.Code
	EventsWithoutRead      int
	LoneCheck              wire.Code
	EventHasZxid           bool
	ChildEvents            int // under a recursive watch, after a getData with a watch on the same path
	RemovePersistent       wire.Code
	RemoveRecursive        wire.Code
	RemoveDataOfPersistent wire.Code
	Create2Result          wire.OpCode
	Create2HasStat         bool
}

func observe(c *rawClient) (o observed) {
	watch := func(p wire.Path, mode wire.AddWatchMode) {
		c.create(p, wire.PermAll)
		c.call(wire.Request{Op: wire.OpAddWatch, Path: p, Mode: mode})
	}
	remove := func(p wire.Path, typ wire.WatcherType) wire.Code {
		return c.call(wire.Request{Op: wire.OpRemoveWatches, Path: p, WatcherType: typ}).Err
	}
	c.create("/secret", wire.PermAll&^wire.PermRead)
	o.ExistsWithoutRead = c.call(wire.Request{Op: wire.OpExists, Path: "/secret"}).Err
	c.call(wire.Request{Op: wire.OpAddWatch, Path: "/secret"})
	c.call(wire.Request{Op: wire.OpSetData, Path: "/secret", Version: -1})
	o.EventsWithoutRead = len(c.takeEvents())

	watch("/p", wire.AddPersistent)
	set := c.call(wire.Request{Op: wire.OpSetData, Path: "/p", Version: -1})
	o.EventHasZxid = c.takeEvents()[0].Zxid == set.Zxid
	o.RemoveDataOfPersistent = remove("/p", wire.WatcherData)
	o.RemovePersistent = remove("/p", wire.WatcherPersistent)

	watch("/r", wire.AddPersistentRecursive)
	c.call(wire.Request{Op: wire.OpGetData, Path: "/r", Watch: true})
	c.create("/r/child", wire.PermAll)
	o.ChildEvents = len(c.takeEvents())
	o.RemoveRecursive = remove("/r", wire.WatcherPersistentRecursive)
	c.create("/r/unwatched", wire.PermAll)
	require.Empty(c.t, c.takeEvents())

	multi := c.call(wire.Request{Op: wire.OpMulti, Ops: []wire.Op{{Type: wire.OpCreate2, Path: "/m", ACL: wire.WorldACL(wire.PermAll)}}})
	o.Create2Result, o.Create2HasStat = multi.Results[0].Type, multi.Results[0].Stat.Czxid == multi.Zxid
	o.LoneCheck = c.call(wire.Request{Op: wire.OpCheck, Path: "/none"}).Err
	return o
}

func TestVersions(t *testing.T) {
	t.Parallel()
	v380 := observed{
		EventsWithoutRead: 1, LoneCheck: wire.NoNode, Create2Result: wire.OpCreate,
		RemovePersistent: wire.MarshallingError, RemoveRecursive: wire.MarshallingError,
	}
	v382 := v380
	v382.Create2Result, v382.Create2HasStat = wire.OpCreate2, true
	v390 := observed{
		EventsWithoutRead: 1, LoneCheck: wire.NoNode, Create2Result: wire.OpCreate2, Create2HasStat: true,
		EventHasZxid: true, ChildEvents: 1, RemoveDataOfPersistent: wire.NoWatcher,
	}
	withACLs := func(o observed, loneCheck wire.Code) observed {
		o.ExistsWithoutRead, o.EventsWithoutRead, o.LoneCheck = wire.NoAuth, 0, loneCheck
		return o
	}
	for _, c := range []struct {
		version wire.Version
		reports string
		want    observed
	}{
		{"", "3.8.8", withACLs(v382, wire.Unimplemented)},
		{"3.8", "3.8.8", withACLs(v382, wire.Unimplemented)},
		{"3.8.0", "3.8.0", v380}, {"3.8.1", "3.8.1", v380}, {"3.8.2", "3.8.2", v382}, {"3.8.3", "3.8.3", v382},
		{"3.8.4", "3.8.4", withACLs(v382, wire.NoNode)},
		{"3.8.5", "3.8.5", withACLs(v382, wire.Unimplemented)},
		{"3.9.1", "3.9.1", v390},
		{"3.9.2", "3.9.2", withACLs(v390, wire.NoNode)},
		{"3.9.3", "3.9.3", withACLs(v390, wire.Unimplemented)},
		{"3.10", "3.10.0", withACLs(v390, wire.Unimplemented)},
	} {
		addr := start(t, server.Config{Version: c.version}).Addrs().Client
		require.Equal(t, c.want, observe(dialRaw(t, addr)), c.version)
		require.Contains(t, ask(t, addr, "srvr"), "version: "+c.reports+"-zoobreak")
	}
	_, err := server.Start(server.Config{Version: "4"})
	require.ErrorContains(t, err, `unsupported ZooKeeper version "4"`)
}

// Apache's servers of these releases answer in the same way.
func TestThePatchReleasesThatRefuseMore(t *testing.T) {
	t.Parallel()
	type refuses struct{ catchUp, deleteContainer, manyReads, badQuota bool }
	access, all := refuses{catchUp: true, deleteContainer: true}, refuses{true, true, true, true}
	for version, want := range map[wire.Version]refuses{"3.8.6": {}, "3.8.7": access, "3.8.8": all, "3.9.6": access, "3.9.7": all, "": all} {
		c := dialRaw(t, start(t, server.Config{Version: version}).Addrs().Client)
		var got refuses
		reads := slices.Repeat([]wire.Op{{Type: wire.OpGetData, Path: "/"}}, 1001)
		got.manyReads = c.call(wire.Request{Op: wire.OpMultiRead, Ops: reads}).Err == wire.BadArguments

		c.create("/zookeeper/quota/app", wire.PermAll)
		limits := wire.Request{Op: wire.OpCreate, Path: "/zookeeper/quota/app/zookeeper_limits", Data: []byte("count=many"), ACL: wire.WorldACL(wire.PermAll)}
		got.badQuota = c.call(limits).Err == wire.BadArguments

		c.create("/secret", wire.PermWrite)
		c.call(wire.Request{Op: wire.OpSetWatches, DataWatches: []string{"/secret"}})
		c.call(wire.Request{Op: wire.OpExists, Path: "/"})
		got.catchUp = len(c.events) == 0

		c.send((&wire.Request{Xid: 100, Op: wire.OpDeleteContainer, Path: "/secret"}).Encode)
		_, err := c.conn.Read(make([]byte, 1))
		got.deleteContainer = errors.Is(err, io.EOF)
		require.Equal(t, want, got, version)
	}
}

// The default limit of 64 MiB is too large for a recording. A real 3.10.0 answers these two requests in the same way.
// It runs in a bubble, where no time passes while a busy machine copies the reply.
func TestAMultiReadHasALimitOfBytes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sockets := memnet.New()
		s := start(t, server.Config{Version: wire.Version310, Client: "127.0.0.1:2181", Sockets: sockets, Files: memdisk.New()})
		conn, err := sockets.DialContext(t.Context(), s.Addrs().Client)
		require.NoError(t, err)
		c := connectRaw(t, conn)
		c.call(wire.Request{Op: wire.OpCreate, Path: "/b", Data: make([]byte, 512<<10), ACL: wire.WorldACL(wire.PermAll)})
		for reads, want := range map[int]wire.Code{128: wire.OK, 129: wire.BadArguments} {
			ops := slices.Repeat([]wire.Op{{Type: wire.OpGetData, Path: "/b"}}, reads)
			require.Equal(t, want, c.call(wire.Request{Op: wire.OpMultiRead, Ops: ops}).Err, reads)
		}
	})
}

// ZooKeeper 3.8.0 answers OK here, because it looks only at whether anybody watches the path.
func TestCheckWatchesIgnoresOtherConnections(t *testing.T) {
	t.Parallel()
	addr := start(t, server.Config{}).Addrs().Client
	watcher, other := dialRaw(t, addr), dialRaw(t, addr)
	watcher.call(wire.Request{Op: wire.OpGetData, Path: "/", Watch: true})
	check := wire.Request{Op: wire.OpCheckWatches, Path: "/", WatcherType: wire.WatcherData}
	require.Equal(t, wire.OK, watcher.call(check).Err)
	require.Equal(t, wire.NoWatcher, other.call(check).Err)
}
