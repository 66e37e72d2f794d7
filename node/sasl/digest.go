package sasl

import (
	"crypto/md5"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"strings"
	"unicode"
)

// realm is fixed in ZooKeeper, and its clients use it as the server's name too.
const realm = "zk-sasl-md5"

// maxResponse is the limit of RFC 2831.
const maxResponse = 4096

// Users are those who can authenticate.
type Users struct{ passwords map[string]string }

// NewUsers copies passwords by user name. It returns nil for a nil map.
func NewUsers(passwords map[string]string) *Users {
	if passwords == nil {
		return nil
	}
	return &Users{maps.Clone(passwords)}
}

// Exchange is the authentication of one connection.
type Exchange struct {
	users *Users
	nonce string
	steps int
}

// New begins an exchange. The nonce must be unique to it.
func New(users *Users, nonce string) *Exchange {
	return &Exchange{users: users, nonce: nonce}
}

// Step takes the client's next token and returns the server's. The user is empty until the client
// is authenticated. After an error the connection must be closed.
func (x *Exchange) Step(token []byte) (reply []byte, user string, err error) {
	switch x.steps++; {
	case x.users == nil:
		return nil, "", errors.New("sasl: no users are configured")
	case x.steps == 1 && len(token) > 0:
		// The protocol does not name the mechanism. Only in DIGEST-MD5 does the server speak first.
		return nil, "", errors.New("sasl: the only supported mechanism is DIGEST-MD5")
	case x.steps == 1:
		return fmt.Appendf(nil, `realm=%q,nonce=%q,qop="auth",charset=utf-8,algorithm=md5-sess`, realm, x.nonce), "", nil
	case x.steps == 2 && len(token) <= maxResponse:
		return x.verify(string(token))
	}
	return nil, "", errors.New("sasl: unexpected token")
}

func (x *Exchange) verify(token string) (reply []byte, user string, err error) {
	d, err := directives(token)
	if err != nil {
		return nil, "", err
	}
	if user = d["username"]; !strings.EqualFold(d["charset"], "utf-8") {
		user = fromLatin1(user)
	}
	password, known := x.users.passwords[user]
	switch {
	case d["nonce"] != x.nonce || d["nc"] != "00000001" || d["cnonce"] == "" || d["qop"] != "" && d["qop"] != "auth":
		return nil, "", errors.New("sasl: the response does not fit the challenge")
	case !known || user == "":
		return nil, "", errors.New("sasl: unknown user")
	}
	// RFC 2831 hashes Latin-1 where the text allows it. Many clients hash UTF-8 regardless.
	for _, encode := range []func(string) string{toLatin1, func(s string) string { return s }} {
		secret := encode(user) + ":" + d["realm"] + ":" + encode(password)
		if subtle.ConstantTimeCompare([]byte(d["response"]), []byte(response(d, secret, "AUTHENTICATE"))) == 1 {
			return []byte("rspauth=" + response(d, secret, "")), user, nil
		}
	}
	return nil, "", errors.New("sasl: wrong password")
}

// response computes the value of section 2.1.2.1. Without a method it is the server's proof.
func response(d map[string]string, secret, method string) string {
	hash := md5.Sum([]byte(secret))
	a1 := string(hash[:]) + ":" + d["nonce"] + ":" + d["cnonce"]
	if id, ok := d["authzid"]; ok {
		a1 += ":" + id
	}
	return hexMD5(strings.Join([]string{hexMD5(a1), d["nonce"], d["nc"], d["cnonce"], "auth", hexMD5(method + ":" + d["digest-uri"])}, ":"))
}

func hexMD5(s string) string {
	sum := md5.Sum([]byte(s))
	return hex.EncodeToString(sum[:])
}

// directives parses a list of key=value and key="value", separated by commas.
func directives(s string) (map[string]string, error) {
	const space = " \t\r\n"
	d := map[string]string{}
	for s = strings.TrimLeft(s, space+","); s != ""; s = strings.TrimLeft(s, space+",") {
		key, rest, ok := strings.Cut(s, "=")
		key = strings.ToLower(strings.Trim(key, space))
		_, twice := d[key]
		var closed bool
		if rest, quoted := strings.CutPrefix(strings.TrimLeft(rest, space), `"`); quoted {
			d[key], s, closed = cutQuoted(rest)
		} else {
			rest, s, _ = strings.Cut(rest, ",")
			d[key], closed = strings.Trim(rest, space), true
		}
		if !ok || twice || !closed {
			return nil, errors.New("sasl: malformed response")
		}
	}
	return d, nil
}

// cutQuoted reads up to the closing quote.
func cutQuoted(s string) (value, rest string, closed bool) {
	var b []byte
	for i := 0; i < len(s); i++ {
		if s[i] == '"' {
			return string(b), s[i+1:], true
		}
		if s[i] == '\\' && i+1 < len(s) {
			i++
		}
		b = append(b, s[i])
	}
	return "", "", false
}

// toLatin1 leaves text that Latin-1 cannot hold unchanged.
func toLatin1(s string) string {
	var b []byte
	for _, r := range s {
		if r > unicode.MaxLatin1 {
			return s
		}
		b = append(b, byte(r))
	}
	return string(b)
}

func fromLatin1(s string) string {
	runes := make([]rune, len(s))
	for i := range len(s) {
		runes[i] = rune(s[i])
	}
	return string(runes)
}
