package protocol

import (
	"slices"
	"strconv"
	"strings"
)

// Redis's commands by their effect and their keys. Any other writes the key in its first argument.
var (
	redisRoutine = strings.Fields("AUTH CLIENT CLUSTER COMMAND CONFIG ECHO HELLO INFO MULTI PING QUIT READONLY REPLCONF ROLE SCRIPT SELECT SENTINEL TIME")
	redisControl = strings.Fields("DISCARD EXEC UNWATCH WAIT WAITAOF")
	redisReads   = strings.Fields(`EXISTS GET GETRANGE HEXISTS HGET HGETALL HKEYS HLEN HMGET HSCAN HVALS KEYS LINDEX LLEN LPOS LRANGE MGET PTTL SCAN SCARD
		SISMEMBER SMEMBERS SSCAN STRLEN TTL TYPE WATCH XLEN XPENDING XRANGE XREAD ZCARD ZCOUNT ZRANGE ZRANGEBYSCORE ZRANK ZREVRANGE ZSCAN ZSCORE`)
	// After these, replies no longer match requests.
	redisStreams = strings.Fields("MONITOR PSUBSCRIBE PSYNC SSUBSCRIBE SUBSCRIBE SYNC")
)

// decodeRedis reads RESP2 and RESP3. Inline commands are text, and need no decoder.
func decodeRedis(requests, replies []byte) (all []exchange) {
	in, out := &cursor{data: requests}, &cursor{data: replies}
	for in.peek() == '*' {
		in.take(1)
		args := respList(in, respLength(in), 0)
		if in.bad || len(args) == 0 {
			break
		}
		command := strings.ToUpper(args[0])
		if command == "AUTH" || command == "HELLO" { // they take a password
			args = args[:1]
		}
		x := exchange{request: strings.Join(args, " "), requestEnd: in.at, Meaning: redisMeaning(command, args[1:])}
		last := slices.Contains(redisStreams, command)
		for out.peek() == '|' || out.peek() == '>' && !last { // attributes and pushes answer no request
			respValue(out, 0)
		}
		for out.peek() == '\n' { // a primary sends these until it can answer PSYNC
			out.take(1)
		}
		failed := out.peek() == '-' || out.peek() == '!'
		if reply := respValue(out, 0); !out.bad {
			x.reply, x.replyEnd, x.Failed = reply, out.at, failed
		}
		if all = append(all, x); last {
			break
		}
	}
	return all
}

func redisMeaning(command string, args []string) Meaning {
	m := Meaning{Effect: Writes}
	switch {
	case slices.Contains(redisRoutine, command):
		return Meaning{Effect: Routine}
	case slices.Contains(redisControl, command):
		return Meaning{Effect: Control}
	case slices.Contains(redisReads, command):
		m.Effect = Reads
	}
	for _, key := range redisKeys(command, args) {
		m.Objects = append(m.Objects, Object{Name: key})
	}
	return m
}

func redisKeys(command string, args []string) (keys []string) {
	if len(args) < 2 {
		return args
	}
	switch command {
	case "DEL", "EXISTS", "MGET", "UNLINK", "WATCH":
		return args
	case "BLPOP", "BRPOP", "BZPOPMAX", "BZPOPMIN":
		return args[:len(args)-1]
	case "BLMOVE", "BRPOPLPUSH", "COPY", "LMOVE", "RENAME", "RENAMENX", "RPOPLPUSH", "SMOVE":
		return args[:2]
	case "EVAL", "EVALSHA", "FCALL":
		n, _ := strconv.Atoi(args[1]) // a wrong count names no key
		return args[2:][:max(0, min(n, len(args)-2))]
	case "MSET", "MSETNX":
		for pair := range slices.Chunk(args, 2) {
			keys = append(keys, pair[0])
		}
		return keys
	case "XREAD", "XREADGROUP":
		keys = args[1+slices.IndexFunc(args, func(a string) bool { return strings.EqualFold(a, "STREAMS") }):]
		return keys[:len(keys)/2]
	}
	return args[:1]
}

func respLength(c *cursor) int {
	n, err := strconv.ParseInt(c.until("\r\n"), 10, 31)
	c.bad = c.bad || err != nil
	return int(n)
}

func respList(c *cursor, n, depth int) (all []string) {
	const maxDepth = 16
	c.bad = c.bad || depth > maxDepth
	for ; n > 0 && !c.bad; n-- {
		all = append(all, respValue(c, depth+1))
	}
	return all
}

func respValue(c *cursor, depth int) string {
	const null = "(nil)"
	switch kind := c.littleEndian(1); kind {
	case '+', '-', ':', ',', '(', '#':
		return c.until("\r\n")
	case '_':
		c.take(2)
		return null
	case '$', '=', '!':
		n := respLength(c)
		if n < 0 {
			return null
		}
		text := value(c.take(n))
		if c.take(2); n == 0 || strings.Contains(text, " ") {
			return `"` + text + `"`
		}
		return text
	case '*', '~', '>', '%', '|':
		n := respLength(c)
		if n < 0 {
			return null
		}
		if kind == '%' || kind == '|' {
			n *= 2
		}
		return "[" + strings.Join(respList(c, n, depth), ", ") + "]"
	}
	c.bad = true
	return ""
}
