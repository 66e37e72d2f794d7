package protocol

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

func http2Frame(kind, flags, stream byte, payload string) string {
	return string([]byte{0, 0, byte(len(payload)), kind, flags, 0, 0, 0, stream}) + payload
}

// Two calls, of which the second has its headers from the dynamic table, and is refused first. The third is a stream.
var (
	grpcRequests = http2Frame(frameHeaders, endsHeaders, 1, "\x83\x44\x06/s/Get\x5f\x10application/grpc") +
		http2Frame(frameData, endsStream, 1, zeros(5)+"\x0a\x01a") +
		http2Frame(frameHeaders, endsHeaders|endsStream, 3, "\x83\xbf\xbe") +
		http2Frame(frameHeaders, endsHeaders, 5, "\x83\xbf\xbe") + http2Frame(frameData, 0, 5, zeros(5)+"\x08\x07")
	grpcReplies = http2Frame(frameHeaders, endsHeaders|endsStream, 3, "\x88\x5f\x10application/grpc\x00\x0bgrpc-status\x015") +
		http2Frame(frameHeaders, endsHeaders, 1, "\x88\xbe") + http2Frame(frameData, endsStream, 1, zeros(5)+"\x12\x02\x08\x01")
)

func TestCallsOfGRPCAreMatchedByTheirStreams(t *testing.T) {
	var lines []string
	for _, c := range Readable(dialogue(7, http2Preface+grpcRequests, grpcReplies)) {
		lines = append(lines, c.Record().Request+" => "+c.Record().Reply)
	}
	require.Equal(t, []string{`gRPC /s/Get {1:"a"} => OK {2:{1:1}}`, "gRPC /s/Get => status 5", "gRPC /s/Get (stream) {1:7} => "}, lines)
}

func FuzzHTTP2(f *testing.F) {
	f.Add(grpcRequests, grpcReplies)
	f.Fuzz(func(t *testing.T, requests, replies string) {
		for _, c := range Readable(dialogue(1000, http2Preface+requests, replies)) {
			text := c.Record().Request + c.Record().Reply
			require.True(t, len(text) < 3*maxLine && utf8.ValidString(text) && !strings.ContainsAny(text, "\r\n"), "%q", text)
		}
	})
}
