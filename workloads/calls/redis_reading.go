package calls

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// conclude ends a call all of whose commands have succeeded.
func (d *dialogue) conclude() {
	n := nodeOf(d.reply)
	switch call := d.name(); {
	case call == workload.CompareAndSet:
		d.compared(n)
	case d.mayHaveSkipped(n) && !returnsValues(call):
		d.fail(d.replyError())
	case hasResult(call):
		d.accept(readResult(d.run.kind, call, d.main.resultIn(n, d.run.kind == workload.Log)))
	default:
		d.finish()
	}
}

// mayHaveSkipped reports whether a reply is that of a conditional write whose condition did not hold.
func (d *dialogue) mayHaveSkipped(reply node) bool {
	c := d.main
	has := func(options ...string) bool {
		words := c.arguments(d.variables)
		return slices.ContainsFunc(words[min(2, len(words)):], func(w string) bool { return slices.Contains(options, strings.ToUpper(w)) })
	}
	if c.is("SET") && has("GET") && !d.run.Lax { // the reply is the former value
		existed := reply.kind != null
		return has("NX") && existed || has("XX") && !existed || has("IFEQ", "IFNE", "IFDEQ", "IFDNE")
	}
	return c.is("SET", "XADD", "JSON.SET") && reply.kind == null ||
		c.is("SETNX", "MSETNX", "HSETNX", "LPUSHX", "RPUSHX") && reply.isFalse()
}

func nodeOf(v protocol.RedisValue) node {
	switch v.Kind {
	case protocol.RedisNull:
		return node{}
	case protocol.RedisList:
		n := listOf()
		for _, item := range v.Items {
			n.items = append(n.items, nodeOf(item))
		}
		return n
	}
	return scalarOf(v.Text)
}

// resultIn returns the values in a command's reply, without keys and scores. Those of a log come with their offsets.
func (c command) resultIn(reply node, isLog bool) node {
	switch {
	case c.is("BLPOP", "BRPOP", "BZPOPMIN", "BZPOPMAX") && len(reply.items) >= 2:
		return reply.items[1]
	case c.is("ZPOPMIN", "ZPOPMAX") && len(reply.items) == 2:
		return reply.items[0]
	case c.is("XADD"):
		return streamOffset(reply)
	case c.is("XRANGE", "XREVRANGE"):
		return streamEntries(reply, isLog)
	case c.is("LRANGE") && isLog: // RPUSH returns the new length
		return numbered(reply.items, 1)
	case c.is("HGETALL") && isLog:
		pairs := listOf()
		for pair := range slices.Chunk(reply.items, 2) {
			pairs.items = append(pairs.items, listOf(pair...))
		}
		return pairs
	}
	return reply
}

// streamOffset turns the id MILLISECONDS-SEQUENCE into a number with the same order. No run has a million appends.
func streamOffset(id node) node {
	milliseconds, sequence, _ := strings.Cut(id.text, "-")
	return scalarOf(fmt.Sprintf("%s%06s", milliseconds, sequence))
}

// streamEntries takes the last field of each entry for its value.
func streamEntries(reply node, withOffsets bool) node {
	entries := listOf()
	for _, entry := range reply.items {
		if len(entry.items) != 2 || len(entry.items[1].items) == 0 {
			return reply
		}
		fields := entry.items[1].items
		value := fields[len(fields)-1]
		if withOffsets {
			value = listOf(streamOffset(entry.items[0]), value)
		}
		entries.items = append(entries.items, value)
	}
	return entries
}
