package protocol

import (
	"slices"
	"strconv"
	"strings"
)

// After these commands replies no longer match requests, unless the messages are pushes of RESP3.
var (
	redisStreams  = strings.Fields("MONITOR PSYNC SYNC")
	redisChannels = strings.Fields("PSUBSCRIBE PUNSUBSCRIBE SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE UNSUBSCRIBE")
)

// redis is a connection in RESP2 or RESP3.
type redis struct {
	out              cursor
	muted, skipsNext bool // by CLIENT REPLY
	inMulti          bool
}

// decodeRedis leaves out inline commands, which are text and need no decoder.
func decodeRedis(requests, replies []byte) (all []exchange) {
	in, r := &cursor{data: requests}, redis{out: cursor{data: replies}}
	for last := false; !last && in.peek() == '*'; {
		in.take(1)
		args := respList(in, respLength(in))
		if in.bad || len(args) == 0 {
			break
		}
		command := strings.ToUpper(args[0])
		if command == "AUTH" || command == "HELLO" { // they take a password
			args = args[:1]
		}
		x := exchange{request: strings.Join(args, " "), requestEnd: in.at, Meaning: redisMeaning(command, args[1:])}
		last = slices.Contains(redisStreams, command) || slices.Contains(redisChannels, command) && r.out.peek() != '>'
		x.oneWay = r.suppressesReply(x.request)
		if !x.oneWay {
			r.skipUnrequested(command)
			r.reply(&x, command)
		}
		all = append(all, x)
	}
	return all
}

// suppressesReply must get each request once.
func (r *redis) suppressesReply(request string) bool {
	skipped := r.skipsNext
	r.skipsNext = strings.EqualFold(request, "CLIENT REPLY SKIP")
	switch {
	case strings.EqualFold(request, "CLIENT REPLY ON"), strings.EqualFold(request, "RESET"):
		r.muted, skipped = false, false
	case strings.EqualFold(request, "CLIENT REPLY OFF"):
		r.muted = true
	}
	return r.muted || r.skipsNext || skipped
}

// skipUnrequested passes over attributes, and over pushes other than the one that confirms the command.
func (r *redis) skipUnrequested(command string) {
	for r.out.peek() == '|' || r.out.peek() == '>' {
		push := r.out
		push.until("\r\n")
		if slices.Contains(redisChannels, command) && strings.EqualFold(respValue(&push), command) {
			return
		}
		respValue(&r.out)
	}
	for r.out.peek() == '\n' { // a primary sends these until it can answer PSYNC
		r.out.take(1)
	}
}

func (r *redis) reply(x *exchange, command string) {
	start := r.out
	reply := respValue(&r.out)
	if r.out.bad {
		return
	}
	x.reply, x.replyEnd, x.Answer = reply, r.out.at, Accepted
	ends := command == "EXEC" || command == "DISCARD" || command == "RESET"
	r.inMulti = !ends && (r.inMulti || command == "MULTI" && !atRESPError(&start))
	switch {
	case atRESPError(&start):
		x.Answer, x.Failed = Refused, true
	case command == "EXEC":
		x.Answer, x.Failed = execAnswer(&start)
	case ends:
		x.Answer = RolledBack
	case r.inMulti:
		x.Answer = Pending
	}
}

func atRESPError(c *cursor) bool { return c.peek() == '-' || c.peek() == '!' }

// execAnswer reads a complete reply to EXEC. An error of one command undoes no other.
func execAnswer(c *cursor) (_ Answer, failed bool) {
	c.take(1)
	results, failures := respLength(c), 0
	if c.bad || results < 0 { // a watched key has changed
		return Conflict, false
	}
	for n := results; n > 0 && c.more(); n-- {
		if atRESPError(c) {
			failures++
		}
		respValue(c)
	}
	switch failures {
	case 0:
		return Accepted, false
	case results:
		return Refused, true
	}
	return NoAnswer, true
}

func respLength(c *cursor) int {
	n, err := strconv.ParseInt(c.until("\r\n"), 10, 31)
	c.bad = c.bad || err != nil
	return int(n)
}

func respList(c *cursor, n int) (all []string) {
	for ; n > 0 && !c.bad; n-- {
		all = append(all, respValue(c))
	}
	return all
}

func respValue(c *cursor) string {
	v, err := readRedisValue(c, 0)
	c.bad = c.bad || err != nil
	return v.String()
}
