package calls_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

const done, first, second = "+OK\r\n", "+1001\r\n", "+1002\r\n"

func register(t *testing.T, server calls.RedisServer, script ...string) *world {
	set := redisSet(t, workload.Register, server, map[string]string{"write": "SET $KEY $VALUE", "read": "GET $KEY"})
	return newWorld(t, set, script...)
}

func TestACallThatWasNeverSentHasFailed(t *testing.T) {
	w := register(t, calls.RedisServer{})
	w.servers[0].Kill()
	assert.Equal(t, "failed: cannot connect to db1:6379: connection refused", w.call("write"))
	w.servers[0].PowerOff()
	assert.Equal(t, "failed: no connection to db1:6379 within 1s", w.call("write"))
	w.servers[0].boot()
	w.pass(10 * timeout)
	assert.Empty(t, w.requests, "nor is it sent later")

	assert.Equal(t, `failed: the name "nobody" does not resolve`, register(t, calls.RedisServer{Host: "nobody"}).call("write"))
}

func TestTheAddressesOfANameAreTriedInTurn(t *testing.T) {
	w := register(t, calls.RedisServer{Host: "db"}, done)
	w.servers[0].Kill()
	assert.Equal(t, "ok -", w.call("write"))
	assert.Equal(t, "10.0.0.2", w.result.Server)
}

func TestAConnectionIsKeptWhileItIsClean(t *testing.T) {
	for reply, connections := range map[string]int{done: 1, "-LOADING\r\n": 1, done + closes: 2, done + "-ERR bye\r\n": 2} {
		w := register(t, calls.RedisServer{}, reply, done)
		w.call("write")
		assert.Equal(t, "ok -", w.call("write"), reply)
		assert.Equal(t, connections, w.connections, reply)
	}
}

func TestALateReplyAnswersNoOtherCall(t *testing.T) {
	w := register(t, calls.RedisServer{}, "", second)
	assert.Equal(t, "unknown: no answer within 1s", w.call("read"))
	w.servers[0].Send(w.servers[0].conn, []byte(first))
	assert.Equal(t, "ok 1002", w.call("read"))
}

func TestOnlyAReadIsRepeatedOnANewConnection(t *testing.T) {
	w := register(t, calls.RedisServer{}, done, resets, first, resets, resets)
	w.call("write")
	assert.Equal(t, "ok 1001", w.call("read"))
	assert.Equal(t, "unknown: no reply from db1:6379: connection reset by peer", w.call("write"))
	assert.Contains(t, w.call("read"), "no reply", "its connection was new")
	assert.Len(t, w.requests, 5)
}

func TestFaultsOfTheClientFire(t *testing.T) {
	w := register(t, calls.RedisServer{}, done, done, done)
	w.Pause()
	w.begin(callOf("write"))
	w.pass(timeout)
	assert.Zero(t, w.connections)
	assert.True(t, w.Resume())
	assert.Equal(t, "ok -", w.end())

	mattered := 0
	lift := w.host.CPU.SlowDown(2*timeout, &mattered)
	assert.Equal(t, "failed: no answer within 1s", w.call("write"))
	lift()

	w.Close()
	lift = w.host.Names.Faults.Disturb(w.host.Address, timeout/2, true, &mattered)
	assert.Contains(t, w.call("write"), "does not resolve")
	lift()
	assert.Equal(t, 2, mattered)

	w.begin(callOf("write"))
	w.Killed()
	w.pass(timeout)
	assert.Nil(t, w.result)
	assert.Len(t, w.requests, 1)
}
