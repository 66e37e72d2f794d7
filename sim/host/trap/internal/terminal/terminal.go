//go:build linux && (amd64 || arm64)

package terminal

import (
	"slices"
	"syscall"
	"time"
)

// Settings is the kernel's struct termios.
type Settings struct {
	Input, Output, Control, Local uint32
	Discipline                    uint8
	Characters                    [19]uint8
}

// Terminal is what lies between a master, which stands for the keyboard and the screen, and the programs on its slave.
type Terminal struct {
	settings Settings
	lines    [][]byte // complete ones, in canonical mode; an empty one is an end of file
	pending  []byte   // the line that is being edited, or all input in raw mode
	unread   int      // bytes in lines
	literal  bool     // the next character has no special meaning
	stopped  bool     // output is suspended
	screen   []byte
}

const (
	bufferSize = 64 << 10 // each way
	maxLine    = 4095
)

// New returns a terminal with the settings of a new one on Linux.
func New() *Terminal {
	return &Terminal{settings: Settings{
		Input: syscall.ICRNL | syscall.IXON, Output: syscall.OPOST | syscall.ONLCR, Control: syscall.B38400 | syscall.CS8 | syscall.CREAD,
		Local: syscall.ISIG | syscall.ICANON | syscall.ECHO | syscall.ECHOE | syscall.ECHOK | syscall.ECHOCTL | syscall.ECHOKE | syscall.IEXTEN,
		Characters: [19]uint8{
			syscall.VINTR: control('C'), syscall.VQUIT: control('\\'), syscall.VERASE: rubout, syscall.VKILL: control('U'), syscall.VEOF: control('D'),
			syscall.VMIN: 1, syscall.VSTART: control('Q'), syscall.VSTOP: control('S'), syscall.VSUSP: control('Z'), syscall.VREPRINT: control('R'),
			syscall.VDISCARD: control('O'), syscall.VWERASE: control('W'), syscall.VLNEXT: control('V'),
		},
	}}
}

func (t *Terminal) local(flag uint32) bool { return t.settings.Local&flag != 0 }

// Settings is tcgetattr(3).
func (t *Terminal) Settings() Settings { return t.settings }

// Set is tcsetattr(3). Unread input stays readable when the mode changes.
func (t *Terminal) Set(s Settings) {
	wasCanonical := t.local(syscall.ICANON)
	t.settings, t.stopped = s, t.stopped && s.Input&syscall.IXON != 0
	switch canonical := t.local(syscall.ICANON); {
	case wasCanonical && !canonical:
		t.lines, t.unread, t.pending = nil, 0, append(slices.Concat(t.lines...), t.pending...)
	case !wasCanonical && canonical && len(t.pending) > 0:
		t.endLine()
	}
}

// DropInput discards what the programs have not read.
func (t *Terminal) DropInput() { t.lines, t.unread, t.pending = nil, 0, nil }

// Suspend stops or restarts the programs' output.
func (t *Terminal) Suspend(stopped bool) { t.stopped = stopped }

// Unread returns how many bytes the programs can read.
func (t *Terminal) Unread() int {
	if t.local(syscall.ICANON) {
		return t.unread
	}
	return len(t.pending)
}

// Readable reports whether a program's poll finds input.
func (t *Terminal) Readable() bool {
	if t.local(syscall.ICANON) {
		return len(t.lines) > 0
	}
	minimum, timeout := t.Patience()
	return len(t.pending) > 0 && (timeout > 0 || len(t.pending) >= minimum)
}

// Patience returns VMIN and VTIME: how many bytes a blocking read waits for, and for how long. In canonical mode it waits for a line.
func (t *Terminal) Patience() (minimum int, timeout time.Duration) {
	if t.local(syscall.ICANON) {
		return 1, 0
	}
	return int(t.settings.Characters[syscall.VMIN]), time.Duration(t.settings.Characters[syscall.VTIME]) * time.Second / 10
}

// Read gives a program at most one line, or in raw mode whatever has been typed.
func (t *Terminal) Read(b []byte) (n int, errno syscall.Errno) {
	switch canonical := t.local(syscall.ICANON); {
	case len(b) == 0:
	case !canonical && len(t.pending) > 0:
		n = copy(b, t.pending)
		t.pending = t.pending[n:]
	case canonical && len(t.lines) > 0:
		n = copy(b, t.lines[0])
		if t.lines[0], t.unread = t.lines[0][n:], t.unread-n; len(t.lines[0]) == 0 {
			t.lines = t.lines[1:]
		}
	default:
		return 0, syscall.EAGAIN
	}
	return n, 0
}

// Writable reports whether a program can write.
func (t *Terminal) Writable() bool { return !t.stopped && len(t.screen) < bufferSize }

// Write takes a program's output.
func (t *Terminal) Write(b []byte) (n int, errno syscall.Errno) {
	for ; n < len(b) && t.Writable(); n++ {
		t.show(b[n])
	}
	if n == 0 && len(b) > 0 {
		return 0, syscall.EAGAIN
	}
	return n, 0
}

func (t *Terminal) show(c byte) {
	switch flags := t.settings.Output; {
	case flags&syscall.OPOST == 0:
	case c == '\n' && flags&syscall.ONLCR != 0:
		t.screen = append(t.screen, '\r')
	case c == '\r' && flags&syscall.OCRNL != 0:
		c = '\n'
	}
	t.screen = append(t.screen, c)
}

// Shown returns how many bytes the master can read.
func (t *Terminal) Shown() int { return len(t.screen) }

// ReadScreen gives the master the programs' output and the echo.
func (t *Terminal) ReadScreen(b []byte) (int, syscall.Errno) {
	if len(t.screen) == 0 && len(b) > 0 {
		return 0, syscall.EAGAIN
	}
	n := copy(b, t.screen)
	t.screen = t.screen[n:]
	return n, 0
}

// DropScreen discards what the master has not read.
func (t *Terminal) DropScreen() { t.screen = nil }
