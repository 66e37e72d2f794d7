package record_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/record"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/proc"
)

// Create numbers a node.
func (f *fake) Create(_ context.Context, p client.Path, _ []byte, mode client.Mode, _ ...client.CreateOption) (client.Path, client.Stat, error) {
	if history.Mode(mode.String()).Sequential() {
		p += "0000000007"
	}
	return p, client.Stat{Czxid: 9, EphemeralOwner: 7}, nil
}

func (f *fake) Set(_ context.Context, p client.Path, _ []byte, _ int32) (client.Stat, error) {
	return client.Stat{Version: 4, Mzxid: 11}, nil
}

func (f *fake) ACL(context.Context, client.Path) ([]client.ACL, client.Stat, error) {
	return []client.ACL{{Perms: 31, Scheme: "world", ID: "anyone"}}, client.Stat{Aversion: 2}, nil
}

func (f *fake) Multi(_ context.Context, ops ...client.Op) ([]client.Result, error) {
	if ops[0].Version == 8 {
		return nil, &client.MultiError{Index: 0, Op: ops[0], Code: -103, Of: len(ops)}
	}
	return []client.Result{{Path: "/m-0000000001"}, {Stat: client.Stat{Version: 1}}}, nil
}

func (f *fake) AddWatch(context.Context, client.Path, client.WatchMode) (client.Watch, error) {
	return &fakeWatch{f: f}, nil
}

// fakeWatch tells of one change after a second, and then nothing.
type fakeWatch struct {
	client.Watch
	f    *fake
	told bool
}

func (w *fakeWatch) Wait(ctx context.Context) (client.Event, error) {
	if err := w.f.rt.Sleep(ctx, time.Second); err != nil || w.told {
		return client.Event{}, client.ErrWatchOver
	}
	w.told = true
	return client.Event{Type: client.NodeDataChanged, Path: "/w/x", Zxid: 12}, nil
}

// details runs a program and returns each operation of a log with its detail.
func details(t *testing.T, program func(c client.Client)) (lines []string) {
	k, log := kernel.New(), &history.Log{}
	rt := proc.New(k, proc.Config{Name: "A"})
	c := record.New(&fake{rt: rt, changed: rt.NewSignal("changed"), state: client.Connected}, record.NewBook(log, 1, 0))
	rt.Spawn("main", func() { program(c) })
	require.NoError(t, k.Run(clock.Instant(10*time.Second)))
	require.NoError(t, rt.Close())
	require.NoError(t, log.Validate())
	for _, op := range log.Ops {
		b, err := json.Marshal(op.Detail)
		require.NoError(t, err)
		lines = append(lines, strings.Join([]string{string(op.Kind), op.Name, string(op.Path), op.Zxid.String(), string(op.Status), string(b)}, " "))
	}
	return lines
}

// What a call asked for is there beside what it was told, and each event names the call that left its watch.
func TestDetails(t *testing.T) {
	ctx := context.Background()
	require.Equal(t, []string{
		`event session connected  0x0 ok {"timeout_millis":1000}`,
		`call create /q/n-0000000007 0x0 ok {"asked":"/q/n-","mode":"ephemeral sequential","stat":{"czxid":9,"owner":7}}`,
		`call create /t 0x0 ok {"mode":"persistent ttl","ttl_millis":2000,"acl":"1 ip:10.0.0.1","stat":{"czxid":9,"owner":7},"entries":[{"perms":1,"scheme":"ip","id":"10.0.0.1"}]}`,
		`call set /q 0x0 ok {"needs":3,"stat":{"mzxid":11,"version":4}}`,
		`call acl /q 0x0 ok {"acl":"31 world:anyone","stat":{"aversion":2},"entries":[{"perms":31,"scheme":"world","id":"anyone"}]}`,
		`call multi  0x0 ok {"parts":[{"name":"create","path":"/m-0000000001","text":"x","asked":"/m-","mode":"persistent sequential"},{"name":"set","path":"/s","text":"y","needs":-1,"stat":{"version":1}}]}`,
		`call multi  0x0 fail {"parts":[{"name":"check","path":"/s","code":-103,"needs":8},{"name":"delete","path":"/d","needs":1}]}`,
		`call addwatch /w 0x0 ok {"mode":"recursive"}`,
		`event waiting /w 0x0 ok {"watch":15}`,
		`event watch data changed /w/x 0xc ok {"watch":15}`,
		`event waiting /w 0x0 fail {"watch":15}`,
		`event waiting /w 0x0  {"watch":15}`,
	}, details(t, func(c client.Client) {
		c.Create(ctx, "/q/n-", nil, client.EphemeralSequential)
		c.Create(ctx, "/t", nil, client.PersistentTTL, client.WithTTL(2*time.Second), client.WithACL([]client.ACL{{Perms: 1, Scheme: "ip", ID: "10.0.0.1"}}))
		c.Set(ctx, "/q", []byte("z"), 3)
		c.ACL(ctx, "/q")
		c.Multi(ctx, client.Create("/m-", []byte("x"), client.PersistentSequential), client.Set("/s", []byte("y"), client.AnyVersion))
		c.Multi(ctx, client.Check("/s", 8), client.Delete("/d", 1))
		w, _ := c.AddWatch(ctx, "/w", client.WatchRecursive)
		w.Wait(ctx)
		w.Wait(ctx)
		c.Runtime().Sleep(ctx, 7500*time.Millisecond)
		w.Wait(ctx)
	}))
}

// Judges know the modes by what they mean.
func TestModes(t *testing.T) {
	for mode, means := range map[client.Mode][3]bool{ // ephemeral, sequential, may be removed when idle
		client.Persistent:              {},
		client.PersistentSequential:    {false, true, false},
		client.Ephemeral:               {true, false, false},
		client.EphemeralSequential:     {true, true, false},
		client.Container:               {false, false, true},
		client.PersistentTTL:           {false, false, true},
		client.PersistentSequentialTTL: {false, true, true},
	} {
		m := history.Mode(mode.String())
		require.Equal(t, means, [3]bool{m.Ephemeral(), m.Sequential(), m.Idle()}, "%s", m)
	}
	require.True(t, history.Mode(client.WatchRecursive.String()).Recursive())
	require.False(t, history.Mode(client.WatchNode.String()).Recursive())
}
