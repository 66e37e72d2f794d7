package calls

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/traffic/protocol"
)

// The errors that prove that a command had no effect, by their first words.
var (
	// Redis gives these before it executes anything.
	refusesAnyCommand = []string{
		"ASK", "BUSY", "DENIED", "EXECABORT", "LOADING", "MOVED", "NOAUTH", "NOSCRIPT", "ERR max number of clients",
	}
	// A script can also get these from a command that it runs after a write.
	refusesPlainCommand = []string{
		"CLUSTERDOWN", "CROSSSLOT", "MASTERDOWN", "MISCONF", "NOPERM", "NOREPLICAS", "OOM", "READONLY", "TRYAGAIN", "WRONGTYPE",
		"ERR unknown command", "ERR wrong number of arguments",
	}
)

func (c command) isRefusedBy(problem string) bool {
	begins := func(words string) bool { return strings.HasPrefix(problem+" ", words+" ") }
	return slices.ContainsFunc(refusesAnyCommand, begins) || !c.isScript() && slices.ContainsFunc(refusesPlainCommand, begins)
}

func (c command) isScript() bool { return c.is("EVAL", "EVALSHA", "FCALL") }

func (c command) waits() bool { return c.is("WAIT", "WAITAOF") }

// prepares reports whether a command changes only the state of its connection.
func (c command) prepares() bool {
	return c.is("ASKING", "AUTH", "MULTI", "READONLY", "SELECT", "WATCH")
}

func (c *redisCall) start(a *attempt) {
	c.send(a, endpoint{c.login.host.expand(a.variables, verbatim), c.login.port})
}

// send makes the call at one server, after some other commands.
func (c *redisCall) send(a *attempt, to endpoint, first ...command) {
	a.connect(to, func() {
		d := &dialogue{attempt: a, call: c, left: slices.Concat(first, c.commands)}
		if !a.conn.reused {
			d.left = slices.Concat(c.login.commands, d.left)
		}
		d.next()
	})
}

// dialogue is a call at one server.
type dialogue struct {
	*attempt
	call   *redisCall
	left   []command
	queues bool // between MULTI and EXEC

	// The last command that works on data, and its reply, give the result.
	main  command
	reply protocol.RedisValue
}

func (d *dialogue) next() {
	if len(d.left) == 0 {
		d.answered(d.reply.String())
		d.keep()
		d.conclude()
		return
	}
	c, ranBefore := d.left[0], d.mayHaveRun
	d.left = d.left[1:]
	var reply protocol.RedisValue
	x := &exchange{unsent: c.encode(d.variables), harmless: c.prepares() || d.queues && !c.is("EXEC")}
	x.read = func(data []byte, _ bool) (n int, err error) {
		reply, n, err = protocol.ReadRedisReply(data)
		return n, err
	}
	x.then = func() {
		if reply.Kind == protocol.RedisError && c.isRefusedBy(reply.Text) || c.is("EXEC") && reply.Kind == protocol.RedisNull {
			d.mayHaveRun = ranBefore
		}
		d.replied(c, reply)
	}
	d.exchange(x)
}

func (d *dialogue) replied(c command, reply protocol.RedisValue) {
	switch {
	case hasError(reply), c.is("EXEC") && len(reply.Items) == 0:
		d.rejected(c, reply)
		return
	case c.waits() && !c.isSatisfiedBy(reply, d.variables):
		d.answered(reply.String())
		d.keep()
		d.fail(fmt.Errorf("%s confirms too few copies: %s", c.name, d.result.Excerpt))
		return
	case c.is("MULTI"):
		d.queues = true
	case c.is("EXEC"):
		d.queues, d.reply = false, reply.Items[len(reply.Items)-1]
	case !c.waits() && !c.prepares():
		d.main, d.reply = c, reply
	}
	d.next()
}

func hasError(v protocol.RedisValue) bool {
	return v.Kind == protocol.RedisError || slices.ContainsFunc(v.Items, hasError)
}

// isSatisfiedBy reports whether WAIT or WAITAOF has counted as many copies as it asks for. Neither gives an error at its timeout.
func (c command) isSatisfiedBy(reply protocol.RedisValue, v variables) bool {
	counts := reply.Items
	if reply.Kind != protocol.RedisList {
		counts = []protocol.RedisValue{reply}
	}
	if len(counts) == 0 || len(counts) >= len(c.words) {
		return false
	}
	for i, count := range counts {
		wanted, _ := strconv.Atoi(c.words[i+1].expand(v, verbatim)) // the server has accepted it
		if got, err := strconv.Atoi(count.Text); err != nil || got < wanted {
			return false
		}
	}
	return true
}

// rejected handles an error. It follows a cluster's redirect, unless an earlier command of the call has been executed.
func (d *dialogue) rejected(c command, reply protocol.RedisValue) {
	d.answered(reply.String())
	from := d.conn.to
	if len(d.call.commands) == 1 && !c.prepares() {
		d.keep()
	} else { // it may lack its login, or be within a transaction
		d.hangUp()
	}
	to, first, isRedirect := redirectOf(reply.Text, from)
	if !isRedirect || d.mayHaveRun {
		d.fail(d.replyError())
	} else if err := d.follow(true); err != nil {
		d.fail(err)
	} else {
		d.call.send(d.attempt, to, first...)
	}
}

// redirectOf reads "MOVED SLOT HOST:PORT" or the same with ASK, and returns what must be sent first there.
func redirectOf(problem string, from endpoint) (to endpoint, first []command, ok bool) {
	words := strings.Fields(problem)
	if len(words) != 3 || words[0] != "MOVED" && words[0] != "ASK" {
		return to, nil, false
	}
	if words[0] == "ASK" {
		first = []command{literalCommand("ASKING")}
	}
	host, port, _ := strings.Cut(words[2], ":")
	to, err := newEndpoint(cmp.Or(host, from.host), port)
	return to, first, err == nil
}
