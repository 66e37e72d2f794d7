package campaign

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/jsonplace"
	"github.com/zoobreak/zoobreak/internal/textfile"
	"github.com/zoobreak/zoobreak/reports"
)

// TraceEvent is one event of a run, as a line of TraceFile.
type TraceEvent struct {
	Event  uint64        `json:"event"` // its number
	At     clock.Instant `json:"at"`    // to the microsecond
	Actor  string        `json:"actor"` // net, disk 10.0.0.1, program client B, world
	What   string        `json:"what"`
	Logged []string      `json:"logged,omitempty"` // by guests, until the next event: when, who and what
}

// traced takes apart a line of a trace, which is made for people: the actor has 18 places.
var traced = regexp.MustCompile(`^ *(\d+) +(\d+)\.(\d{6})s  (.{18}) (.*)$`)

func parseTrace(line string) (e TraceEvent, ok bool) {
	line, logged, _ := strings.Cut(line, "\n")
	for l := range strings.Lines(logged) {
		e.Logged = append(e.Logged, strings.TrimSpace(l))
	}
	m := traced.FindStringSubmatch(line)
	if m == nil {
		return e, false
	}
	number, err := strconv.ParseUint(m[1], 10, 64)
	micros, errAt := strconv.ParseInt(m[2]+m[3], 10, 64)
	return TraceEvent{number, clock.Instant(micros * 1000), strings.TrimSpace(m[4]), m[5], e.Logged}, err == nil && errAt == nil
}

// encodeTrace returns lines of JSON. What cannot be taken apart is kept whole.
func encodeTrace(lines []string) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	for _, line := range lines {
		event, ok := parseTrace(line)
		if !ok {
			event = TraceEvent{What: line}
		}
		if err := e.Encode(event); err != nil {
			panic("campaign: an event cannot be encoded: " + err.Error())
		}
	}
	return b.Bytes()
}

func decodeTrace(file []byte) (all []TraceEvent, err error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	d := jsonplace.Decoder{IgnoreCase: true, IgnoreUnknown: true}
	for n, line := range textfile.Lines(text) {
		var e TraceEvent
		if err := d.DecodeAt(n, line, &e); err != nil {
			return nil, err
		}
		all = append(all, e)
	}
	return all, nil
}

// arrival is something that has come over the network.
type arrival struct {
	from, to string // addresses
	sent     clock.Instant
	bytes    int // 0: it is about the connection itself
}

// arrives is how a trace says so. Older traces do not know when it was sent.
var arrives = regexp.MustCompile(`^(\S+) (?:-> (\S+) conn \d+: (?:(\d+) bytes|[A-Z-]+)|dials (\S+):\d+)(?:, sent at (\S+))?$`)

func arrivalOf(e TraceEvent) (a arrival, ok bool) {
	m := arrives.FindStringSubmatch(e.What)
	if e.Actor != "net" || m == nil {
		return a, false
	}
	a = arrival{from: m[1], to: m[2] + m[4]}
	a.bytes, _ = strconv.Atoi(m[3])
	sent, err := time.ParseDuration(m[5])
	if a.sent = clock.Instant(sent); err != nil { // it may have been at the last moment
		a.sent = e.At - clock.Instant(time.Microsecond)
	}
	return a, true
}

// messages are what the network carried between servers, clients and what is outside of the service.
func messages(trace []TraceEvent) (all []reports.Message) {
	for _, e := range trace {
		a, ok := arrivalOf(e)
		if from, to := hostName(a.from), hostName(a.to); ok && from != "" && to != "" {
			all = append(all, reports.Message{Sent: a.sent, At: e.At, From: from, To: to, Bytes: a.bytes})
		}
	}
	return all
}

// hostName is what reports call the host with an address; see sim.ServerHost and sim.ClientHost.
func hostName(address string) string {
	var net, n int
	if _, err := fmt.Sscanf(address, "10.0.%d.%d", &net, &n); err != nil {
		return ""
	}
	switch net {
	case 0:
		return fmt.Sprintf("server %d", n)
	case 1:
		return reports.ClientName(n)
	case 2:
		return reports.ClientName(0)
	case 3:
		return reports.Outside
	}
	return ""
}
