package protocol_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/traffic/protocol"
)

// The network may split a reply at any byte, and a server may die after any.
func TestEveryPrefixOfAReplyIsIncomplete(t *testing.T) {
	length := func(whole, data string) (n int, err error) {
		if whole[0] == 'H' {
			_, n, err = protocol.ReadHTTPReply([]byte(data), "GET", true)
		} else {
			_, n, err = protocol.ReadRedisReply([]byte(data))
		}
		return n, err
	}
	for _, reply := range []string{
		"HTTP/1.1 204 No Content\r\n\r\n",
		"HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n1001",
		"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n10\r\n2;x=y\r\n01\r\n0\r\n\r\n",
		"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n7\r\n0\r\nSum: 1\r\n\r\n",
		"*4\r\n$4\r\na\r\nb\r\n$-1\r\n%1\r\n:1\r\n_\r\n-ERR no\r\n",
	} {
		for i := range len(reply) {
			_, err := length(reply, reply[:i])
			assert.ErrorIs(t, err, protocol.ErrIncomplete, "%q", reply[:i])
		}
		for _, data := range []string{reply, reply + reply} {
			n, err := length(reply, data)
			assert.NoError(t, err, data)
			assert.Equal(t, len(reply), n, data)
		}
	}
}
