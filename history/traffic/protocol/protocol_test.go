package protocol

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/capture"
)

// dialogue returns a connection on which the dialer and the listener take turns, in packets of at most a size.
func dialogue(size int, turns ...string) *capture.Capture {
	ends := [2]netip.AddrPort{netip.MustParseAddrPort("10.0.1.1:40000"), netip.MustParseAddrPort("10.0.0.1:7")}
	c := &capture.Capture{
		Hosts:   []capture.Host{{Addr: ends[0].Addr(), Process: 1}, {Addr: ends[1].Addr(), Process: -1}},
		Packets: []capture.Packet{{Kind: capture.SYN, Stream: 1, FromDialer: true, From: ends[0], To: ends[1]}},
	}
	for i, turn := range turns {
		for data := range slices.Chunk([]byte(turn), size) {
			at := clock.Instant(10 * (i + 1))
			c.Packets = append(c.Packets, capture.Packet{
				Stream: 1, FromDialer: i%2 == 0, From: ends[i%2], To: ends[1-i%2], Sent: at, Arrived: at + 1, Length: len(data), Data: data,
			})
		}
	}
	return c
}

func linesOf(c *capture.Capture) (lines []string) {
	for _, call := range Calls(c) {
		line := call.Request.Text
		if call.Reply != nil {
			line += " => " + call.Reply.Text
		}
		lines = append(lines, line)
	}
	return lines
}

func pg(kind, body string) string {
	return string(binary.BigEndian.AppendUint32([]byte(kind), uint32(len(body)+4))) + body
}

// my numbers packets from a sequence number on.
func my(sequence byte, packets ...string) (all string) {
	for i, p := range packets {
		all += string([]byte{byte(len(p)), 0, 0, sequence + byte(i)}) + p
	}
	return all
}

func zeros(n int) string { return strings.Repeat("\x00", n) }

func myLogin(high string, turns ...string) []string {
	return append([]string{
		"", my(0, "\x0a8.0\x00"+zeros(13)+"\xff\xff"+zeros(3)+"\xff\xff"+zeros(11)),
		my(1, "\x01\x02"+high+zeros(28)+"app\x00\x06secret"), my(2, "\x01\x03", zeros(7)),
	}, turns...)
}

const (
	hello     = "\x16\x03\x01\x00\x02ab"
	myColumnN = "\x03def\x00\x01t\x01t\x01n\x01n\x0c\x3f\x00\x0b\x00\x00\x00\x03\x00\x00\x00\x00\x00"
	myEnd     = "\xfe\x00\x00\x02\x00"
)

var pgReady = pg("Z", "I")

var examples = []struct {
	name        string
	turns, want []string
}{
	{"HTTP", []string{
		"POST /pay?x=1 HTTP/1.1\r\nAuthorization: secret\r\nContent-Length: 4\r\n\r\na\nbc",
		"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
		"HEAD / HTTP/1.1\r\n\r\nGET /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\n\r\n",
		"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ncut",
	}, []string{"POST /pay?x=1 a bc => 200 OK ok", "HEAD / => 200 OK", "GET /a => 200 OK cut (incomplete)", "GET /b"}},
	{"HTTP upgrade", []string{"GET / HTTP/1.1\r\n\r\n", "HTTP/1.1 101 Go\r\n\r\n", "\x81\x05hello"},
		[]string{"GET / => 101 Go", `7 undecoded bytes with "hello"`}},
	{"Redis", []string{
		"*2\r\n$4\r\nAUTH\r\n$6\r\nsecret\r\n*2\r\n$3\r\nGET\r\n$1\r\nk\r\n", "-ERR no\r\n>1\r\n+push\r\n$-1\r\n",
		"*2\r\n$7\r\nHGETALL\r\n$3\r\na b\r\n", "%1\r\n+n\r\n:2\r\n",
	}, []string{"AUTH => ERR no", "GET k => (nil)", `HGETALL "a b" => [n, 2]`}},
	{"Redis replica", []string{"*1\r\n$5\r\nPSYNC\r\n", "\n\n+FULLRESYNC a 0\r\n"}, []string{"PSYNC => FULLRESYNC a 0"}},
	{"HTTP with a reply in another protocol", []string{"GET / HTTP/1.1\r\n\r\n", "-ERR what\r\n"}, []string{`GET / => "-ERR what"`}},
	{"PostgreSQL", []string{
		pg("", "\x00\x03\x00\x00user\x00app\x00\x00"), pg("R", "\x00\x00\x00\x03"), pg("p", "secret\x00"), pg("R", zeros(4)) + pgReady,
		pg("P", "\x00SELECT n FROM t WHERE id = $1\x00\x00\x00") + pg("B", "\x00\x00\x00\x01\x00\x01\x00\x01\x00\x00\x00\x04\xff\xff\xff\xfe\x00\x00") + pg("E", zeros(5)) + pg("S", ""),
		pg("T", "\x00\x01n\x00"+zeros(18)) + pg("D", "\x00\x01\x00\x00\x00\x01x") + pg("C", "SELECT 1\x00") + pgReady,
		pg("Q", "COPY t FROM STDIN\x00"), pg("G", zeros(3)), pg("d", "1\n") + pg("c", ""), pg("C", "COPY 1\x00") + pgReady,
		pg("Q", "COMMIT\x00"), pg("E", "SFATAL\x00C57P01\x00Mgone\x00\x00"),
	}, []string{"a login as app => OK", "SELECT n FROM t WHERE id = -2 => (n='x')", "COPY t FROM STDIN => COPY 1", "COMMIT => FATAL 57P01: gone"}},
	{"PostgreSQL with TLS", []string{pg("", "\x04\xd2\x16\x2f"), "S", hello, hello},
		[]string{"a request for encryption => S", "7 bytes of TLS => 7 bytes of TLS"}},
	{"MySQL", myLogin("\x00\x00",
		my(0, "\x03SELECT n FROM t"), my(1, "\x01", myColumnN, myEnd, "\x017", "\xfb", myEnd),
		my(0, "\x16SELECT '?', ?"), my(1, "\x00\x09\x00\x00\x00\x00\x00\x01\x00", myColumnN, myEnd),
		my(0, "\x17\x09\x00\x00\x00\x00\x01\x00\x00\x00\x00\x01\x01\x00\xff"), my(1, "\x01", myColumnN, myEnd, "\x00\x00\x05\x00\x00\x00", myEnd),
		my(0, "\x03COMMIT"), my(1, "\xff\xbd\x04#40001Deadlock"),
	), []string{"a login as app => OK", "SELECT n FROM t => (n=7), (n=NULL)", "PREPARE SELECT '?', ? => OK", "SELECT '?', -1 => (n=5)", "COMMIT => ERROR 1213: Deadlock"}},
	{"MySQL with attributes and without EOF", myLogin("\x00\x09",
		my(0, "\x03\x00\x01DELETE FROM t; SELECT n FROM t"), my(1, "\x00\x02\x00\x08\x00\x00\x00", "\x01", myColumnN, myEnd+zeros(2)),
	), []string{"a login as app => OK", "DELETE FROM t; SELECT n FROM t => OK, 2 rows affected; no rows"}},
	{"text", []string{"", "220 ready\r\n", "bury 13\r\n", "BURIED\r\n"}, []string{`"220 ready"`, `"bury 13" => "BURIED"`}},
}

func TestEachCallIsOneLine(t *testing.T) {
	for _, x := range examples {
		for _, size := range []int{1, 1000} {
			assert.Equal(t, x.want, linesOf(dialogue(size, x.turns...)), x.name)
		}
	}
}

func TestShorteningMakesUpNoNumber(t *testing.T) {
	assert.Equal(t, "1001 1002 ... 1006", shorten("1001 1002 1003 1004 1005 1006", 18))
	assert.Equal(t, "1001 1002 1003 ... 1006", shorten("1001 1002 1003 1004 1005 1006", 24))
	assert.Len(t, shorten(strings.Repeat("a", 200), 90), 95)
}

func TestACutCaptureDoesNotShiftReplies(t *testing.T) {
	c := dialogue(100, "", "+earlier\r\n", "*1\r\n$4\r\nPING\r\n", "+PONG\r\n")
	c.Packets = c.Packets[1:]
	require.Equal(t, []string{"PING => PONG"}, linesOf(c))
}

func TestOfSecretTrafficOnlySizesAreLeft(t *testing.T) {
	c := dialogue(100, "secret", "ok")
	c.Hosts[0].Secret = true
	c.HideSecrets()
	require.Equal(t, []string{"6 bytes (not kept) => 2 bytes (not kept)"}, linesOf(c))
}

func TestWhatAStatementTouches(t *testing.T) {
	for sql, want := range map[string]Meaning{
		`SELECT n FROM "t" WHERE "t"."id" = 7`:      {Effect: Reads, Objects: []Object{{"t", "id", "7"}}},
		"select n from t for update skip locked":    {Effect: Writes, Objects: []Object{{Name: "t"}}},
		"INSERT INTO t (id, n) VALUES ('a', 1)":     {Effect: Writes, Objects: []Object{{"t", "id", "a"}}},
		"DELETE FROM t WHERE id = 1 OR id = 2":      {Effect: Writes, Objects: []Object{{Name: "t"}}},
		"BEGIN ISOLATION LEVEL SERIALIZABLE":        {Effect: Control},
		"/* web */ COMMIT":                          {Effect: Control},
		"-- ping":                                   {Effect: Routine},
		"select pay(1, 2)":                          {Effect: Writes},
		"select now()":                              {Effect: Reads},
		`select "update" from s.t where a = 'drop'`: {Effect: Reads, Objects: []Object{{"t", "a", "drop"}}},
		"insert into t values (1, now()), (2, ')')": {Effect: Writes, Objects: []Object{{"t", "1", "1"}, {"t", "1", "2"}}},
		"insert into t values (1), (default)":       {Effect: Writes, Objects: []Object{{Name: "t"}}},
		"BEGIN":                                     {Effect: Routine},
	} {
		var x exchange
		x.addStatement(sql)
		assert.Equal(t, want, x.Meaning, sql)
	}
}

func FuzzHTTP(f *testing.F)       { fuzz(f, "HTTP") }
func FuzzRedis(f *testing.F)      { fuzz(f, "Redis") }
func FuzzPostgreSQL(f *testing.F) { fuzz(f, "PostgreSQL") }
func FuzzMySQL(f *testing.F)      { fuzz(f, "MySQL") }

// fuzz checks that any bytes are shown, in lines of bounded length.
func fuzz(f *testing.F, protocol string) {
	for _, x := range examples {
		var sides [2]string
		for i, turn := range x.turns {
			sides[i%2] += turn
		}
		if strings.HasPrefix(x.name, protocol) {
			f.Add(sides[0], sides[1])
		}
	}
	f.Fuzz(func(t *testing.T, requests, replies string) {
		lines := linesOf(dialogue(1000, requests, replies))
		require.Equal(t, requests+replies == "", len(lines) == 0)
		for _, line := range lines {
			require.True(t, len(line) < 3*maxLine && utf8.ValidString(line) && !strings.ContainsAny(line, "\r\n"), "%q", line)
		}
	})
}
