package realrun

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"strconv"
)

// protocol follows the conversation of an IDE with an agent. The program is stopped at first.
type protocol interface {
	see(from side, b []byte)
	stopped() bool
}

type side int

const (
	fromIDE side = iota
	fromAgent
)

// jdwp is the Java Debug Wire Protocol, in which suspensions nest.
type jdwp struct {
	unread       [2][]byte
	began        bool
	all, threads int // suspensions of the whole JVM, and of single threads
}

// Each command is its set and its number.
const (
	suspendVM     = 1<<8 | 8
	resumeVM      = 1<<8 | 9
	suspendThread = 11<<8 | 2
	resumeThread  = 11<<8 | 3
	events        = 64<<8 | 100
)

func (j *jdwp) stopped() bool { return !j.began || j.all+j.threads > 0 }

func (j *jdwp) see(from side, b []byte) {
	const header, flags, isReply = 11, 8, 0x80
	rest := bytes.TrimPrefix(append(j.unread[from], b...), []byte("JDWP-Handshake"))
	for len(rest) >= header {
		size := max(header, int(binary.BigEndian.Uint32(rest)))
		if size > len(rest) {
			break
		}
		if rest[flags]&isReply == 0 {
			j.command(binary.BigEndian.Uint16(rest[flags+1:]), rest[header:size])
		}
		rest = rest[size:]
	}
	j.unread[from] = rest
}

func (j *jdwp) command(c uint16, data []byte) {
	const ofThread, ofAll = 1, 2
	var policy byte
	if c == events && len(data) > 0 {
		j.began, policy = true, data[0]
	}
	switch {
	case c == suspendVM || policy == ofAll:
		j.all++
	case c == suspendThread || policy == ofThread:
		j.threads++
	case c == resumeVM:
		j.all, j.threads = max(0, j.all-1), 0
	case c == resumeThread && j.threads > 0:
		j.threads--
	case c == resumeThread: // an IDE may resume a JVM thread by thread
		j.all = 0
	}
}

// dap is the Debug Adapter Protocol, which debugpy speaks.
type dap struct {
	unread  [2][]byte
	running bool
}

func (d *dap) stopped() bool { return !d.running }

func (d *dap) see(from side, b []byte) {
	d.unread[from] = append(d.unread[from], b...)
	for {
		header, rest, _ := bytes.Cut(d.unread[from], []byte("\r\n\r\n"))
		size, err := strconv.Atoi(string(bytes.TrimPrefix(header, []byte("Content-Length: "))))
		if err != nil || size <= 0 || size > len(rest) {
			return
		}
		var m struct{ Type, Command, Event string }
		_ = json.Unmarshal(rest[:size], &m) // the receiver reports a malformed one
		switch m.Type + " " + m.Command + m.Event {
		case "event stopped":
			d.running = false
		case "request configurationDone", "request continue", "request next", "request stepIn", "request stepOut":
			d.running = true
		}
		d.unread[from] = rest[size:]
	}
}
