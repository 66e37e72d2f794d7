package workloads

import (
	"cmp"
	"crypto/md5"
	"fmt"
	"maps"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// SASLSuperUser is the SASL user whom no ACL restricts, in the plans that have SASL.
const SASLSuperUser = "root"

// SASLUsers returns their passwords by name. Some need quoting, and some fit Latin-1 but not ASCII.
func SASLUsers() map[string]string {
	return map[string]string{"alice": "wonder", SASLSuperUser: "secret", "super": "test", `o"n,e\`: "two", "zoë": "été", "zoÿ": "пароль"}
}

// Login is one way in which a raw client goes through SASL's DIGEST-MD5 exchange.
type Login struct {
	First string // the first token, which should be empty

	user, hashed string            // as sent, and "user:password" as hashed; by default alice's
	directives   map[string]string // replace the usual ones; an empty one is left out
	suffix       string
}

// A server with SASLUsers accepts the logins up to "authzid".
var logins = map[string]Login{
	"alice":          {},
	"superuser":      {user: SASLSuperUser, hashed: "root:secret"},
	"named-super":    {user: "super", hashed: "super:test"},
	"quoted":         {user: `o"n,e\`, hashed: `o"n,e\:two`, suffix: " , ,MaxBuf = 65536"},
	"utf-8":          {user: "zoë", hashed: "zoë:été"},
	"latin-1-hash":   {user: "zoÿ", hashed: "zo\xff:пароль"},
	"latin-1":        {user: "zo\xeb", hashed: "zo\xeb:\xe9t\xe9", directives: map[string]string{"charset": ""}},
	"authzid":        {directives: map[string]string{"authzid": "alice", "qop": ""}},
	"wrong-password": {hashed: "alice:guess"},
	"unknown-user":   {user: "nobody", hashed: "nobody:"},
	"replayed":       {directives: map[string]string{"nonce": "old"}},
	"second-use":     {directives: map[string]string{"nc": "00000002"}},
	"no-cnonce":      {directives: map[string]string{"cnonce": ""}},
	"other-qop":      {directives: map[string]string{"qop": "auth-int"}},
	"repeated-key":   {suffix: `,Charset=utf-8`},
	"no-value":       {suffix: `,stray`},
	"unclosed":       {suffix: `,extra="open\`},
	"too-long":       {suffix: `,extra=` + strings.Repeat("x", 4096)},
	"plain":          {First: "\x00alice\x00wonder"},
	"gssapi":         {First: "\x60\x01"},
}

// Logins returns the values that the verb sasl can have.
func Logins() []string { return sorting.Keys(logins) }

// LoginOf returns the login with a name of Logins.
func LoginOf(name string) Login { return logins[name] }

// Respond returns the answer to a server's challenge.
func (l Login) Respond(challenge []byte) []byte {
	_, nonce, _ := strings.Cut(string(challenge), `nonce="`)
	nonce, _, _ = strings.Cut(nonce, `"`)
	d := map[string]string{
		"username": cmp.Or(l.user, "alice"), "realm": "zk-sasl-md5", "nonce": nonce, "nc": "00000001", "cnonce": "c",
		"qop": "auth", "charset": "utf-8", "digest-uri": "zookeeper/zk-sasl-md5",
	}
	maps.Copy(d, l.directives)
	user, password, _ := strings.Cut(cmp.Or(l.hashed, "alice:wonder"), ":")
	a1 := fmt.Sprintf("%s:%s:%s", md5.Sum([]byte(user+":"+d["realm"]+":"+password)), d["nonce"], d["cnonce"])
	if d["authzid"] != "" {
		a1 += ":" + d["authzid"]
	}
	response := md5.Sum(fmt.Appendf(nil, "%x:%s:%s:%s:auth:%x", md5.Sum([]byte(a1)), d["nonce"], d["nc"], d["cnonce"], md5.Sum([]byte("AUTHENTICATE:"+d["digest-uri"]))))
	token := fmt.Appendf(nil, "response=%x", response)
	for _, key := range sorting.Keys(d) {
		if d[key] != "" {
			token = fmt.Appendf(token, `,%s="%s"`, key, strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(d[key]))
		}
	}
	return append(token, l.suffix...)
}
