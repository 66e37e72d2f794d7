package model

import (
	"bytes"
	"crypto/md5"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// sasl answers one token of a DIGEST-MD5 exchange (RFC 2831).
func (v *Server) sasl(c *Conn, token []byte) Answer {
	c.tokens++
	switch enabled := v.cfg.SASLUsers != nil; {
	case c.tokens == 1 && !enabled && !bytes.HasPrefix(token, []byte{0x60}) && !slices.Contains(token, 0):
		return Answer{} // a null token, unless the client began with GSSAPI or PLAIN
	case c.tokens == 1 && enabled && len(token) == 0:
		return answer(wire.Reply{Data: fmt.Appendf(nil, `realm="zk-sasl-md5",nonce=%q,qop="auth",charset=utf-8,algorithm=md5-sess`, c.Nonce)})
	case c.tokens == 2 && enabled && len(token) <= 4096:
		if user, proof, ok := v.verify(directives(string(token)), c.Nonce); ok {
			if c.who = append(c.who, Identity{"sasl", user}); user == v.cfg.SASLSuperUser && !slices.Contains(c.who, Identity{"super", ""}) {
				c.who = append(c.who, Identity{"super", ""})
			}
			return answer(wire.Reply{Data: []byte("rspauth=" + proof)})
		}
	}
	return Answer{Reply: wire.Reply{Err: wire.AuthFailed}, Hangup: true}
}

// verify returns who has answered a challenge, and the server's proof that it knows the password too.
func (s *State) verify(d map[string]string, nonce string) (user, proof string, ok bool) {
	if user = d["username"]; !strings.EqualFold(d["charset"], "utf-8") {
		user = ""
		for _, b := range []byte(d["username"]) {
			user += string(rune(b))
		}
	}
	password, known := s.cfg.SASLUsers[user]
	if !known || d["nonce"] != nonce || d["nc"] != "00000001" || d["cnonce"] == "" || d["qop"] != "" && d["qop"] != "auth" {
		return "", "", false
	}
	for _, secret := range [][2]string{{latin1(user), latin1(password)}, {user, password}} {
		a1 := fmt.Sprintf("%s:%s:%s", md5.Sum([]byte(secret[0]+":"+d["realm"]+":"+secret[1])), nonce, d["cnonce"])
		if id, given := d["authzid"]; given {
			a1 += ":" + id
		}
		value := func(method string) string {
			return fmt.Sprintf("%x", md5.Sum(fmt.Appendf(nil, "%x:%s:00000001:%s:auth:%x", md5.Sum([]byte(a1)), nonce, d["cnonce"], md5.Sum([]byte(method+":"+d["digest-uri"])))))
		}
		if d["response"] == value("AUTHENTICATE") {
			return user, value(""), true
		}
	}
	return "", "", false
}

// latin1 returns a text in that encoding if it fits, and else unchanged.
func latin1(text string) string {
	var b []byte
	for _, r := range text {
		if b = append(b, byte(r)); r > 0xff {
			return text
		}
	}
	return string(b)
}

var (
	directive = regexp.MustCompile(`^([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^,"]*?))\s*(?:,[\s,]*|$)`)
	escaped   = regexp.MustCompile(`\\(.)`)
)

// directives returns nil for a malformed response, and for one that repeats a key.
func directives(text string) map[string]string {
	all := map[string]string{}
	for text = strings.TrimLeft(text, " ,"); text != ""; {
		m := directive.FindStringSubmatch(text)
		if m == nil {
			return nil
		}
		key := strings.ToLower(m[1])
		if _, twice := all[key]; twice {
			return nil
		}
		all[key], text = escaped.ReplaceAllString(m[2], "$1")+m[3], text[len(m[0]):]
	}
	return all
}
