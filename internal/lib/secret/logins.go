package secret

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// passwordWord ends the name of a field, an option or a variable whose value is a password.
const passwordWord = `(?:pass(?:word|wd|phrase)|(?:\b|_|require|db|pg|ssh)pass|(?:\b|_)pw|[_.-]pwd|secret|token|credentials?|cookie|` +
	`(?:[_.-]|master)auth|authorization|[_.-]login|(?:api|access|secret|private|master|encryption|signing)[_.-]?key)\d*`

// The groups of a pattern are alternatives, and the one that has matched is the password.
const (
	quoted = `(?:"([^"\n]+)"|'([^'\n]+)')`
	word   = `(?:` + quoted + `|([^\s"'&;,]+))`
)

var (
	// inAnyText matches what is a login wherever it appears.
	inAnyText = patterns(
		`(?i)`+passwordWord+`["']?\]?(?: string|: str)?[ \t]*(?::=|=>|[=:])[ \t]*(?:\[\]byte\(|b)?`+quoted,
		`(?i)(?:identified by|password)[ (]`+quoted,
		`(?i)\b(?:basic|bearer) ([\w+/.~-]*[\d=][\w+/.=~-]*)`,
		`\buser_\w+="([^"\n]+)"`, // JAAS
		// The connection strings of libpq, JDBC and ODBC. In a list of arguments, a comma would precede the name.
		`(?i)(?:["'][^"'\n,()]*?[ ;&?]password|(?:;\s*|["'])pwd)=([^\s"'&;,]+)`,
		`(?i);\s*(?:password|pwd)=\{([^}\n]*[^\w.}()\[\]'"][^}\n]*)\}`, // in braces, unless that is an expression of Python
		`jdbc:oracle:\w+:[^\s/@]+/([^\s@]+)@`,
	)
	// inSettings matches what is a login in a command or a configuration file. In source code it would be an expression.
	inSettings = patterns(
		`(?i)`+passwordWord+`(?:[ \t]*=|:)[ \t]*([^\s"'&;,]+)`,
		`(?i)(?:(?:^|;)\s*password|;\s*pwd|^pwd)\s*=\s*(?:\{([^}\n]+)\}|([^;\s"'][^;\n"']*);)`, // ODBC's may have blanks
		`(?i)(?:^|\s)--?[\w.-]*?`+passwordWord+`[ \t]+`+word,
		`(?im)^[ \t]*(?:requirepass|masterauth|password)[ \t]+`+word+`[ \t]*$`,
		`(?:redis|valkey)-\w+ (?:[^\n;|&]* )?(?:-a|(?i:auth)) `+word,
		`(?:sshpass|mongo\w*|rabbitmqadmin|docker login) (?:[^\n;|&]*? )??-p `+word,
		`(?:mysql|mariadb)\w* (?:[^\n;|&]* )?-p`+word,
	)
	// credentials match "user:password".
	credentials = patterns(
		`(?i)digest["'][^"'\n]{1,24}["']([^"'\s:]+:[^"'\n]+)["']`,
		`(?i)(?:addauth digest|(?:curl|etcdctl) [^\n;|&]*?(?:-u|--user))[ =]["']?([^"'\s:]+:[^"'\s]+)`,
		`(?:^|[\s"'=])([\w.-]+:[^\s"'/][^\s"']*)@(?:(?:tcp[46]?|unix)?\(|/)`, // Go's driver for MySQL
	)
	userInfo = regexp.MustCompile(`(?:://|^)([^\s:/@"']*:[^\s/"']+)@`)
)

// patterns compiles at the first use. Each life of a Go client initializes this package, and needs none of them.
func patterns(expressions ...string) func() []*regexp.Regexp {
	return sync.OnceValue(func() (all []*regexp.Regexp) {
		for _, e := range expressions {
			all = append(all, regexp.MustCompile(e))
		}
		return all
	})
}

func literalsIn(text string, patterns []*regexp.Regexp) (all []string) {
	for _, p := range patterns {
		for _, groups := range p.FindAllStringSubmatch(text, -1) {
			if found := strings.Join(groups[1:], ""); isLiteral(found) {
				all = append(all, found)
			}
		}
	}
	return all
}

// placeholder matches a reference to a variable, a verb of a format, the next option, or the scheme before a token.
var placeholder = regexp.MustCompile("^(?:[^:]*:)?(?:\\$[{(]|\\$+[A-Za-z_]+\\d?$|\\{|%[sv(]|`)|^--|^(?i:basic|bearer)$")

// isLiteral is false for a short number or switch too, which after a word such as "token" is a setting.
func isLiteral(text string) bool {
	return text != "" && !placeholder.MatchString(text) && (len(text) >= minLength || !readable.MatchString(text))
}

// LoginsInSource returns the passwords that source code has as literals.
func LoginsInSource(text string) []string {
	all := append(literalsIn(text, inAnyText()), shapedIn(text)...)
	for _, c := range literalsIn(text, credentials()) {
		all = append(all, credential(c)...)
	}
	for _, c := range literalsIn(text, []*regexp.Regexp{userInfo}) {
		plain, _ := url.PathUnescape(c) // it is empty if the URL is not escaped
		all = slices.Concat(all, credential(c), credential(plain))
	}
	return all
}

// loginsInText returns the passwords in a command, a URL, a connection string or a configuration file.
func loginsInText(text string) []string {
	return slices.DeleteFunc(append(LoginsInSource(text), literalsIn(text, inSettings())...), namesFile)
}

// credential returns the password of "user:password". If that is short it adds the whole, which is recognized in any encoding.
func credential(text string) []string {
	_, password, _ := strings.Cut(text, ":")
	if len(password) >= minLength {
		return []string{password}
	}
	return []string{text, password}
}

// credentialIn returns the password in a secret that has the form "user:password", or is the value of a header Authorization.
func credentialIn(text string) []string {
	scheme, token, _ := strings.Cut(text, " ")
	if plain, err := base64.StdEncoding.DecodeString(token); err == nil && strings.EqualFold(scheme, "basic") {
		return credential(string(plain))
	}
	switch {
	case slices.Contains([]string{"bearer", "token", "apikey", "api-key"}, strings.ToLower(scheme)):
		return []string{token}
	case strings.Count(text, ":") == 1 && !strings.ContainsAny(text, " \n/"):
		return credential(text)
	}
	return nil
}

// wireLogins has a text that each kind of login contains, and the function that reads the login from what follows that text.
// Every run searches all of its traffic, which regular expressions would make slow.
var wireLogins = []wireLogin{
	{"digest\x00\x00", zooKeeperLogin},
	{"$4\r\nAUTH\r\n", redisLogin},
	{"$4\r\nauth\r\n", redisLogin},
	{"\x05PLAIN\x00\x00\x00", plainLogin},
	{"\x08PASSWORDS\x00\x00\x00", shortText}, // AMQPLAIN
	{"uthorization: ", func(rest []byte) []string { return credentialIn(string(firstLine(rest))) }},
	{" HTTP/1.1\r\n", loginsInHeaders},
	afterName("assword", "password"),
	afterName("api_key=", "api_key="),
	afterName("access_token=", "access_token="),
	afterName("client_secret=", "client_secret="),
}

type wireLogin struct {
	marker string
	read   func(rest []byte) []string
}

func afterName(marker, name string) wireLogin {
	return wireLogin{marker, func(rest []byte) []string { return loginsInText(name + string(firstLine(rest))) }}
}

// loginsInStream returns the passwords in what a client has sent on one connection.
func loginsInStream(stream []byte) []string {
	all := append(postgresLogin(stream), keysInStream(stream)...)
	for _, login := range wireLogins {
		for rest, found := stream, true; found; {
			if _, rest, found = bytes.Cut(rest, []byte(login.marker)); found {
				all = append(all, login.read(rest)...)
			}
		}
	}
	return all
}

// firstLine returns the printable start of some data.
func firstLine(b []byte) []byte {
	b = b[:min(len(b), 4096)]
	if end := bytes.IndexFunc(b, func(r rune) bool { return r < ' ' }); end >= 0 {
		return b[:end]
	}
	return b
}

// aclDigest matches the identity in an ACL, which follows the same scheme as a login and has only a hash.
var aclDigest = regexp.MustCompile(`:[\w+/]{27}=$`)

func zooKeeperLogin(rest []byte) []string {
	if len(rest) < 2 {
		return nil
	}
	login := rest[2:min(len(rest), 2+int(binary.BigEndian.Uint16(rest)))]
	if !bytes.Contains(login, []byte(":")) || aclDigest.Match(login) {
		return nil
	}
	return credential(string(login))
}

// redisArguments matches those of AUTH: a password, which a user's name may precede.
var redisArguments = regexp.MustCompile(`^(?:\$\d+\r\n([^\r]*)\r\n){1,2}`)

func redisLogin(rest []byte) []string {
	if m := redisArguments.FindSubmatch(rest); m != nil {
		return []string{string(m[1])}
	}
	return nil
}

// shortText reads a text after a byte that has its length.
func shortText(rest []byte) []string {
	if len(rest) == 0 || len(rest) <= int(rest[0]) {
		return nil
	}
	return []string{string(rest[1 : 1+int(rest[0])])}
}

// plainLogin reads AMQP's response for SASL PLAIN, in which zero bytes separate an identity, a user and the password.
func plainLogin(rest []byte) []string {
	for _, response := range shortText(rest) {
		if parts := strings.Split(response, "\x00"); len(parts) == 3 {
			return parts[2:]
		}
	}
	return nil
}

// postgresLogin reads the message that follows the start-up message, if that is a password or its MD5 hash.
func postgresLogin(stream []byte) []string {
	stream = bytes.TrimPrefix(stream, []byte("\x00\x00\x00\x08\x04\xd2\x16\x2f")) // a request for TLS that was refused
	if len(stream) < 8 || string(stream[:2]) != "\x00\x00" || string(stream[4:7]) != "\x00\x03\x00" {
		return nil
	}
	next := stream[min(len(stream), int(binary.BigEndian.Uint32(stream))):]
	if len(next) < 5 || next[0] != 'p' || bytes.HasPrefix(next[5:], []byte("SCRAM-")) {
		return nil
	}
	return []string{string(firstLine(next[5:]))}
}
