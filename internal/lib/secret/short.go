package secret

import (
	"bytes"
	"regexp"
	"sync"
)

// A secret of fewer than minLength bytes also occurs by chance, so it is masked only where its context says that it is one.

// minShortLength is that of the shortest secret.
const minShortLength = 3

// beforeShort matches the end of what precedes a secret: its name, or the start of a login.
var beforeShort = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?s)(?:` +
		`(?i:` + secretWords + `)\w*\\?["']?\]?(?: ?(?:=>|[=:]) ?| is | )b?\\?["'{]?|` +
		`(?i:identified by) '|(?i:basic|bearer) | -a | -p ?|` +
		`(?:://|digest.{1,8}|-u |--user[ =])[\w.-]*:|` +
		`(?i:auth)\r\n(?:\$\d+\r\n[^\r]*\r\n)?\$\d\r\n|` + // Redis
		`p\x00\x00\x00.|PLAIN\x00\x00\x00.\x00[^\x00]*\x00|PASSWORDS\x00\x00\x00.` + // PostgreSQL and AMQP
		`)$`)
})

// searchShort calls found for each place at which b has a short secret after its name, or in a login.
func (m *Mask) searchShort(b []byte, found func(at, n int, f form)) {
	const context = 80
	for _, secret := range m.short {
		for from := 0; ; {
			i := bytes.Index(b[from:], []byte(secret))
			if i < 0 {
				break
			}
			at := from + i
			from = at + len(secret)
			isWhole := from == len(b) || !isAlphanumeric(b[from])
			inDSN := at > 0 && b[at-1] == ':' && bytes.HasPrefix(b[from:], []byte("@"))
			if inDSN || isWhole && beforeShort().Match(b[max(0, at-context):at]) {
				found(at, len(secret), form{secret, secret})
			}
		}
	}
}

func isAlphanumeric(c byte) bool { return '0' <= c && c <= '9' || 'a' <= c|0x20 && c|0x20 <= 'z' }
