//go:build linux && (amd64 || arm64)

package terminal

import (
	"slices"
	"syscall"
	"unicode/utf8"
)

const rubout = 0x7f

func control(letter byte) byte { return letter ^ 0x40 }

// Typable reports whether the master can write.
func (t *Terminal) Typable() bool { return t.unread+len(t.lines)+len(t.pending) < bufferSize }

// Type takes what the master writes. It returns the signals for the foreground process group.
func (t *Terminal) Type(b []byte) (n int, signals []syscall.Signal) {
	for ; n < len(b) && t.Typable(); n++ {
		if s := t.key(b[n]); s != 0 {
			signals = append(signals, s)
		}
	}
	return n, signals
}

// is reports whether c is one of the special characters. Zero disables one.
func (t *Terminal) is(c byte, special int) bool { return c != 0 && t.settings.Characters[special] == c }

func (t *Terminal) key(c byte) syscall.Signal {
	flags := t.settings.Input
	if flags&syscall.ISTRIP != 0 {
		c &= 0x7f
	}
	if t.literal {
		t.literal = false
		t.add(c)
		return 0
	}
	if flags&syscall.IXON != 0 && (t.is(c, syscall.VSTOP) || t.is(c, syscall.VSTART)) {
		t.stopped = !t.is(c, syscall.VSTART)
		return 0
	}
	if s := t.signalOf(c); s != 0 {
		if t.stopped = false; !t.local(syscall.NOFLSH) {
			t.DropInput()
		}
		t.echo(c)
		return s
	}
	t.stopped = t.stopped && flags&syscall.IXANY == 0
	switch {
	case c == '\r' && flags&syscall.IGNCR != 0:
		return 0
	case c == '\r' && flags&syscall.ICRNL != 0:
		c = '\n'
	case c == '\n' && flags&syscall.INLCR != 0:
		c = '\r'
	}
	if t.local(syscall.ICANON) {
		t.edit(c)
	} else {
		t.add(c)
	}
	return 0
}

func (t *Terminal) signalOf(c byte) syscall.Signal {
	switch {
	case !t.local(syscall.ISIG):
	case t.is(c, syscall.VINTR):
		return syscall.SIGINT
	case t.is(c, syscall.VQUIT):
		return syscall.SIGQUIT
	case t.is(c, syscall.VSUSP):
		return syscall.SIGTSTP
	}
	return 0
}

// edit handles a character in canonical mode.
func (t *Terminal) edit(c byte) {
	isBlank := func() bool { return slices.Contains([]byte(" \t"), t.pending[len(t.pending)-1]) }
	switch extended := t.local(syscall.IEXTEN); {
	case t.is(c, syscall.VERASE):
		t.erase()
	case t.is(c, syscall.VKILL):
		for len(t.pending) > 0 {
			t.erase()
		}
	case extended && t.is(c, syscall.VWERASE):
		for len(t.pending) > 0 && isBlank() {
			t.erase()
		}
		for len(t.pending) > 0 && !isBlank() {
			t.erase()
		}
	case extended && t.is(c, syscall.VLNEXT):
		t.literal = true
	case t.is(c, syscall.VEOF):
		t.endLine()
	case c == '\n' || t.is(c, syscall.VEOL) || extended && t.is(c, syscall.VEOL2):
		if t.echo(c); c == '\n' && !t.local(syscall.ECHO) && t.local(syscall.ECHONL) {
			t.show(c)
		}
		t.pending = append(t.pending, c)
		t.endLine()
	default:
		t.add(c)
	}
}

func (t *Terminal) add(c byte) {
	if t.echo(c); !t.local(syscall.ICANON) || len(t.pending) < maxLine {
		t.pending = append(t.pending, c)
	}
}

func (t *Terminal) endLine() {
	t.lines, t.unread, t.pending = append(t.lines, t.pending), t.unread+len(t.pending), nil
}

func (t *Terminal) erase() {
	if len(t.pending) == 0 {
		return
	}
	size := 1
	if t.settings.Input&syscall.IUTF8 != 0 {
		_, size = utf8.DecodeLastRune(t.pending)
	}
	erased := t.pending[len(t.pending)-size]
	t.pending = t.pending[:len(t.pending)-size]
	if !t.local(syscall.ECHOE) {
		t.echo(t.settings.Characters[syscall.VERASE])
		return
	}
	for range t.echoOf(erased) {
		t.screen = append(t.screen, "\b \b"...)
	}
}

// echoOf returns how a typed character is shown.
func (t *Terminal) echoOf(c byte) []byte {
	switch {
	case !t.local(syscall.ECHO) || len(t.screen) >= bufferSize:
		return nil
	case t.local(syscall.ECHOCTL) && (c < ' ' || c == rubout) && c != '\t' && c != '\n':
		return []byte{'^', control(c)}
	}
	return []byte{c}
}

func (t *Terminal) echo(c byte) {
	for _, shown := range t.echoOf(c) {
		t.show(shown)
	}
}
