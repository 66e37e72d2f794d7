package protocol

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"net/http"
	"strconv"
	"strings"
)

// The errors of ReadHTTPReply and ReadRedisReply. They never wrap one of net/http, whose texts differ between releases of Go.
var (
	ErrIncomplete = errors.New("the reply is incomplete")
	ErrNotHTTP    = errors.New("the reply is not HTTP/1")
	ErrNotRedis   = errors.New("the reply is not in Redis's protocol")
)

// HTTPReply is a final response.
type HTTPReply struct {
	Status   int
	Location string
	Body     []byte
	Closes   bool // the connection takes no further request
	// Unframed says that only the end of the connection has ended the body, so a truncated one looks whole.
	Unframed bool
}

// ReadHTTPReply reads the response at the start of data, after any interim ones, and returns their length.
// Ended says that the server has closed the connection after data.
func ReadHTTPReply(data []byte, method string, ended bool) (HTTPReply, int, error) {
	const magic = "HTTP/1."
	if !strings.HasPrefix(magic, string(data[:min(len(data), len(magic))])) {
		return HTTPReply{}, 0, ErrNotHTTP
	}
	source := &arrivedBytes{rest: data}
	in, request := bufio.NewReaderSize(source, min(len(data)+1, 4096)), &http.Request{Method: method}
	r, err := http.ReadResponse(in, request)
	for err == nil && r.StatusCode < http.StatusOK && r.StatusCode != http.StatusSwitchingProtocols {
		r, err = http.ReadResponse(in, request)
	}
	if err != nil {
		return HTTPReply{}, 0, source.failure()
	}
	reply := HTTPReply{Status: r.StatusCode, Location: r.Header.Get("Location"), Closes: r.Close || r.StatusCode < http.StatusOK}
	hasBody := r.Body != http.NoBody
	reply.Unframed = hasBody && r.ContentLength < 0 && len(r.TransferEncoding) == 0
	if reply.Unframed && !ended || hasBody && r.ContentLength > int64(len(data)) {
		return HTTPReply{}, 0, ErrIncomplete
	}
	reply.Body, err = io.ReadAll(r.Body)
	if err != nil {
		return HTTPReply{}, 0, source.failure()
	}
	return reply, len(data) - len(source.rest) - in.Buffered(), nil
}

// arrivedBytes is a reader that notes whether more was wanted. net/http reports a truncated line as a malformed one.
type arrivedBytes struct {
	rest      []byte
	exhausted bool
}

func (a *arrivedBytes) Read(b []byte) (int, error) {
	if len(a.rest) == 0 {
		a.exhausted = true
		return 0, io.EOF
	}
	n := copy(b, a.rest)
	a.rest = a.rest[n:]
	return n, nil
}

func (a *arrivedBytes) failure() error {
	if a.exhausted {
		return ErrIncomplete
	}
	return ErrNotHTTP
}

// RedisKind is the type of a RedisValue.
type RedisKind uint8

// The types of RESP2 and RESP3, as far as their readers must tell them apart.
const (
	RedisNull   RedisKind = iota
	RedisSimple           // a status, a number or a boolean
	RedisBulk
	RedisError
	RedisList // also a set, or a map with its keys and values in turn
)

// RedisValue is a reply, or a part of one.
type RedisValue struct {
	Kind  RedisKind
	Text  string
	Items []RedisValue
}

// String returns the value for people.
func (v RedisValue) String() string {
	switch v.Kind {
	case RedisNull:
		return "(nil)"
	case RedisBulk:
		text := value([]byte(v.Text))
		if text == "" || strings.Contains(text, " ") {
			return `"` + text + `"`
		}
		return text
	case RedisList:
		texts := make([]string, len(v.Items))
		for i, item := range v.Items {
			texts[i] = item.String()
		}
		return "[" + strings.Join(texts, ", ") + "]"
	}
	return v.Text
}

// ReadRedisReply reads the value at the start of data, and returns its length.
func ReadRedisReply(data []byte) (RedisValue, int, error) {
	c := &cursor{data: data}
	v, err := readRedisValue(c, 0)
	return v, c.at, err
}

func readRedisValue(c *cursor, depth int) (RedisValue, error) {
	const maxDepth = 16
	mark := byte(c.littleEndian(1))
	if !c.bad && (strings.IndexByte("+:,(#-_$=!*~>%|", mark) < 0 || depth > maxDepth) {
		return RedisValue{}, ErrNotRedis
	}
	head := c.until("\r\n")
	if c.bad {
		return RedisValue{}, ErrIncomplete
	}
	switch mark {
	case '+', ':', ',', '(', '#':
		return RedisValue{Kind: RedisSimple, Text: head}, nil
	case '-':
		return RedisValue{Kind: RedisError, Text: head}, nil
	case '_':
		return RedisValue{}, nil
	}
	n, err := strconv.ParseInt(head, 10, 31)
	switch {
	case err != nil:
		return RedisValue{}, ErrNotRedis
	case n < 0:
		return RedisValue{}, nil
	case mark == '$' || mark == '=':
		return readRedisBlob(c, RedisBulk, int(n))
	case mark == '!':
		return readRedisBlob(c, RedisError, int(n))
	case mark == '%' || mark == '|':
		n *= 2
	}
	list := RedisValue{Kind: RedisList}
	for range n {
		item, err := readRedisValue(c, depth+1)
		if err != nil {
			return RedisValue{}, err
		}
		list.Items = append(list.Items, item)
	}
	return list, nil
}

func readRedisBlob(c *cursor, kind RedisKind, n int) (RedisValue, error) {
	text, terminated := bytes.CutSuffix(c.take(n+2), []byte("\r\n"))
	switch {
	case c.bad:
		return RedisValue{}, ErrIncomplete
	case !terminated:
		return RedisValue{}, ErrNotRedis
	}
	return RedisValue{Kind: kind, Text: string(text)}, nil
}
