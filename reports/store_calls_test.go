package reports

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

func (s *script) strikes(kind string, client int) {
	s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: kind}, Hosts: &history.Hosts{Clients: []int{client}}})
}

func TestAStuckItemShowsTheConsumersOfItsKey(t *testing.T) {
	screenOf := func(meanwhile func(*system)) string {
		s := &system{}
		s.redis(user2, "LPOP jobs:0", "none")
		s.at(2000)
		s.redis(user1, "RPUSH jobs:0 job-7", "1")
		due := s.due(user1, "job-7")
		s.strikes("cut", user2)
		meanwhile(s)
		s.at(3000)
		s.redis(user1, "RPUSH jobs:1 job-8", "1")
		return screen(t, s.finding(due, s.givesUp()))
	}
	lost := screenOf(func(s *system) { s.send(user2, db1, true, "*2\r\n+LPOP\r\n+jobs:0\r\n") })
	assert.Regexp(t, `user2 -> db1: LPOP jobs:0 \[no reply.*may have taken job-7`, lost)
	stopped := screenOf(func(*system) {})
	assert.Regexp(t, `user2 -> db1: LPOP jobs:0 => none.*the last call that consumes jobs:0`, stopped)
	assert.NotContains(t, stopped, "may have taken")
	assert.NotContains(t, stopped, "job-8")
}

func TestAWriteThatAFaultCutOffIsFollowed(t *testing.T) {
	for _, repeated := range []bool{false, true} {
		s := &system{}
		s.strikes("cut", user1)
		s.redis(user1, "SET price:sku1 800", "OK").Arrived = clock.Never
		if repeated {
			s.redis(user1, "SET price:sku1 800", "OK")
		}
		s.redis(user2, "GET price:sku1", "1000")
		s.redis(user2, "GET price:sku2", "800")
		text := screen(t, s.finding(s.fails(user2, history.ProcessFailure{Kind: history.DeclaredFailure, Message: "wrong total"})))
		assert.Equal(t, !repeated, strings.Contains(text, "never repeated"), text)
		assert.Equal(t, !repeated, strings.Contains(text, "GET price:sku1 => 1000"), text)
		assert.Equal(t, repeated, strings.Contains(text, "repeats it"), text)
	}
}

func TestARareCallAfterAFaultIsShown(t *testing.T) {
	for _, before := range []int{0, 10} {
		s := &system{}
		for i := range 10 {
			s.redis(user1, fmt.Sprint("GET routine", i), "1")
		}
		for range before {
			s.redis(user2, "HLEN owners", "1")
		}
		s.strikes("expire", user1)
		s.redis(user2, "HLEN owners", "2")
		s.redis(user1, "GET other", "1")
		text := screen(t, s.finding(s.fails(user1, history.ProcessFailure{Kind: history.DeclaredFailure, Message: "no owner"})))
		assert.Equal(t, before == 0, strings.Contains(text, "HLEN owners => 2"), text)
	}
}
