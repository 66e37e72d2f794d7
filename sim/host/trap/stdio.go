//go:build linux && (amd64 || arm64)

package trap

import (
	"bytes"
	"regexp"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// maxLine is the length at which a line is cut. It is more than the greatest node, so any view fits.
const maxLine = 2 << 20

// output is standard output or standard error. Each thread has its own incomplete line, so lines are not mixed.
type output struct {
	inert
	stream int // 0 or 1
}

// stat shows a pseudo-terminal, for which C's stdio flushes each line: a declaration counts when it is written. The
// file fails isatty all the same, so few programs print colors.
func (output) stat() syscall.Stat_t {
	const pseudoTerminal = 136
	st := statOf(syscall.S_IFCHR | 0o620)
	st.Rdev = pseudoTerminal << 8
	return st
}

func (output) ready() (uint32, uint64) { return pollOut, 1 }

func (o output) write(t *thread, b []byte) (int, syscall.Errno) {
	if h := t.host; h.budget != nil && !h.budget.Print(h, len(b), bytes.Count(b, []byte("\n"))) {
		return len(b), 0
	}
	if t.host.guest.config.Companion != nil && len(t.partial[o.stream]) > 0 && bytes.HasPrefix(b, []byte(lines.Prefix)) {
		t.endLine(o.stream) // another goroutine has left it
	}
	for rest, complete := b, true; complete; {
		var line []byte
		line, rest, complete = bytes.Cut(rest, []byte("\n"))
		if t.partial[o.stream] = append(t.partial[o.stream], line...); complete && t.host.guest.heard(t.partial[o.stream], o.stream == 1) {
			t.partial[o.stream] = t.partial[o.stream][:0]
		} else if complete || len(t.partial[o.stream]) >= maxLine {
			t.endLine(o.stream)
		}
	}
	return len(b), 0
}

func (t *thread) endLine(stream int) {
	line := string(bytes.TrimSuffix(t.partial[stream], []byte("\r")))
	t.partial[stream] = t.partial[stream][:0]
	g := t.host.guest
	if r := t.reader(); r != nil {
		g.printing = r.Prints(t.stopped(), line)
	}
	g.printer, g.inListener = uint64(t.id), t.callsListeners()
	g.exceptions.printer = printingThread{t}
	g.line(line, stream == 1)
	g.exceptions.printer = nil
	g.printing.Recorded()
	g.printing, g.printer, g.inListener = nil, 0, false
}

// syslogHeader is the priority and the time with which a message to syslog begins.
var syslogHeader = regexp.MustCompile(`^<\d+>(\w{3} [ \d]\d \d\d:\d\d:\d\d )?`)

// syslog takes a message to the host's syslog daemon as lines on standard error.
func (h *host) syslog(message []byte) {
	text := strings.TrimRight(syslogHeader.ReplaceAllLiteralString(string(message), ""), "\x00\n")
	if h.budget != nil && !h.budget.Print(h, len(text), strings.Count(text, "\n")+1) {
		return
	}
	for line := range strings.SplitSeq(text, "\n") {
		h.guest.line(line, true)
	}
}

// flushLines drops the lines that the simulator has kept a thread from completing. Half a declaration would be an error.
func (t *thread) flushLines() {
	if t.isSlowed() || t.late.until > t.host.mono && !t.host.rules.NarrowDelays {
		return
	}
	for stream, line := range t.partial {
		if len(line) > 0 {
			t.endLine(stream)
		}
	}
}

// openStandardFiles gives the first process its descriptors. Standard input never ends, and has the answers to declarations.
func (p *process) openStandardFiles() {
	p.open(pipeReader{pipeEnd{pipe: p.host.input}}, syscall.O_RDONLY)
	p.open(output{stream: 0}, syscall.O_WRONLY)
	p.open(output{stream: 1}, syscall.O_WRONLY)
}
