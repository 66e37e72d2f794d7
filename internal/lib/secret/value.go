package secret

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"os"
	"regexp"
	"strconv"
	"strings"
)

// Value is one that a program gets from outside the files of its scenario.
type Value struct {
	Name string // of its variable
	Text string
	// Declared says that the user has called it a secret, whatever its name.
	Declared bool
}

// FromEnvironment returns the values of those entries that are a name alone, and not NAME=VALUE.
func FromEnvironment(entries []string) (all []Value) {
	for _, name := range entries {
		if text := os.Getenv(name); text != "" {
			all = append(all, Value{Name: name, Text: text})
		}
	}
	return all
}

// minLength is that of the shortest secret. Shorter texts occur by chance, and masking "true" would only garble a report.
const minLength = 6

var (
	secretName = regexp.MustCompile(`(?i)pass|pw|secret|token|key|cred|auth|salt|cookie|private`)
	// setting matches values such as "majority", "600000" and "127.0.0.1".
	setting = regexp.MustCompile(`^([A-Za-z][a-z]{1,10}|[A-Z]{1,11}|[\d.:]{1,11})$`)
	// firstPath matches the start of a search path or of a command.
	firstPath = regexp.MustCompile(`^/[^\s:]+`)
	// assignment matches a field of a connection string, a query or a JSON object.
	assignment = regexp.MustCompile(`([\w.-]+)"?[ \t]*[=:][ \t]*["']?([^\s"'&;,?]+)`)
)

// isSecret is false for what is most likely a setting.
func (v Value) isSecret() bool {
	if len(v.Text) < minLength {
		return false
	}
	if _, err := os.Stat(firstPath.FindString(v.Text)); err == nil {
		return false
	}
	return v.Declared || secretName.MatchString(v.Name) || !setting.MatchString(v.Text)
}

// parts returns the value, and what programs commonly take out of such a value and use alone.
func (v Value) parts() []Value {
	v.Text = strings.TrimSpace(v.Text)
	all := []Value{v}
	if u, err := url.Parse(v.Text); err == nil {
		password, _ := u.User.Password()
		all = append(all, Value{Text: password, Declared: true})
	}
	for _, field := range assignment.FindAllStringSubmatch(v.Text, -1) {
		if secretName.MatchString(field[1]) {
			all = append(all, Value{Text: field[2], Declared: true})
		}
	}
	for line := range strings.Lines(v.Text) { // output is recorded line by line
		all = append(all, Value{Text: strings.TrimSpace(line)})
	}
	return all
}

// encodings returns the forms in which a text is recognized. Some may be equal.
func encodings(text string) []string {
	inJSON, _ := json.Marshal(text) // a string always can be
	unquoted := func(s string) string { return s[1 : len(s)-1] }
	inHex, inQuery := hex.EncodeToString([]byte(text)), url.QueryEscape(text)
	all := []string{
		text, unquoted(string(inJSON)), unquoted(strconv.Quote(text)), unquoted(strconv.QuoteToASCII(text)),
		inQuery, strings.ReplaceAll(inQuery, "+", "%20"), url.PathEscape(text), inHex, strings.ToUpper(inHex),
	}
	for offset := range 3 {
		all = append(all, inBase64(base64.RawStdEncoding, text, offset), inBase64(base64.RawURLEncoding, text, offset))
	}
	return all
}

// inBase64 returns the characters that depend on the text alone when it follows so many other bytes, as in "user:password".
func inBase64(e *base64.Encoding, text string, offset int) string {
	encoded := e.EncodeToString(append(make([]byte, offset), text...))
	firstBit, endBit := 8*offset, 8*(offset+len(text))
	return encoded[(firstBit+5)/6 : endBit/6]
}
