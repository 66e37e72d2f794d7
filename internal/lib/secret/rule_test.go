package secret

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func stars(text, secret string) string {
	return strings.ReplaceAll(text, secret, strings.Repeat("*", len(secret)))
}

func TestAPassedValueIsMaskedUnderAnyName(t *testing.T) {
	masked := func(value, text string) string {
		return NewSet([]Value{{"ALERTS", value, Passed}}, nil).Mask().Text(text)
	}
	for _, value := range []string{"https://chat.example/in/abcdefg", "tulip-42", "/k3J9x7Qp2m"} {
		assert.Equal(t, stars("to "+value, value), masked(value, "to "+value))
	}
	for _, value := range []string{"eu-west", "1767225645974", "100.100.100.100", "disabled", "/services/billing", "./conf/app.yaml", "doc.go"} {
		assert.Equal(t, "is "+value, masked(value, "is "+value))
	}
	assert.Nil(t, NewSet([]Value{{"KEYSTORE_DIR", "/no/such/tls", Passed}}, nil).Mask())
	assert.NotNil(t, NewSet([]Value{{"DB_PASSWORD", "/no/such/tls", Passed}}, nil).Mask())
	assert.Equal(t, "********** at billing_v2.py:7", masked("billing_v2", "billing_v2 at billing_v2.py:7"))
}

func TestAnInheritedValueNeedsAShape(t *testing.T) {
	const key = "made0up1key2"
	for _, value := range []string{
		"https://" + key + "@o1.example/1", "https://hooks.example/services/T0/B0/" + key, "https://chat.example/api/webhooks/7/" + key,
		"sk_test_" + key, "ghp_" + key, "eyJhbGciOiJub25lIn0.eyJzdWIiOiIxIn0." + key,
	} {
		assert.NotContains(t, NewSet([]Value{{"TARGET", value, Inherited}}, nil).Mask().Text(value), key)
	}
	for _, value := range []string{"https://example.org/api/v2/orders17", "ssh://git@example.org/x", "xterm-256color", "https://example.org/webhooks/v2"} {
		s := NewSet([]Value{{"TARGET", value, Inherited}}, nil)
		assert.Nil(t, s.Mask(), value)
		assert.Equal(t, stars(value, value), s.WithSuspects().Mask().Text(value))
	}
}

func TestAShortSecretIsMaskedAfterItsNameAndInALogin(t *testing.T) {
	m := NewSet([]Value{{"APP_SECRET", "tul1p", Passed}}, nil).Mask()
	for _, text := range []string{
		"APP_SECRET=tul1p", `{"app_secret": "tul1p"}`, `{\"secret\":\"tul1p\"}`, "the password is tul1p.", "db://app:tul1p@db", "app:tul1p@tcp(db)/x",
		"redis-cli -a tul1p", "*2\r\n$4\r\nAUTH\r\n$5\r\ntul1p\r\n", "digest\x00\x00\x00\x09app:tul1p", "p\x00\x00\x00\x0atul1p\x00",
	} {
		assert.Equal(t, stars(text, "tul1p"), m.Text(text))
		assert.True(t, Covers(m.Text(text), text))
	}
	for _, text := range []string{"a tul1p grows", "secret=tul1ps", "/flowers/tul1p"} {
		assert.Equal(t, text, m.Text(text))
	}
	assert.Equal(t, "pw=***** pw=****", m.Union(NewSet([]Value{{"DB_PASSWORD", "1234", Written}}, nil).Mask()).Text("pw=tul1p pw=1234"))
	assert.Nil(t, NewSet([]Value{{"AUTH", "false", Passed}, {"KEY_SIZE", "2048", Passed}, {Text: "token: 123", Source: Written}}, nil).Mask())
}

func TestPasswordsInConnectionStrings(t *testing.T) {
	for _, dsn := range []string{
		"app:tulip-42@tcp(db:3306)/x", "app:tulip-42@unix(/run/db)/x", "app:tulip-42@/x", "host=db password=tulip-42 dbname=x",
		"jdbc:postgresql://db/x?user=app&password=tulip-42&ssl=false", "jdbc:sqlserver://db;user=app;password=tulip-42;",
		"jdbc:oracle:thin:app/tulip-42@db:1521:x", "Server=db;Uid=app;Pwd=tulip-42;", "DSN=db;PWD={tulip-42}", "Pwd=tulip-42;Server=db",
	} {
		assert.Contains(t, loginsInText(dsn), "tulip-42", dsn)
		assert.Contains(t, secretsInSettings(`{"db": "`+dsn+`"}`, false), "tulip-42", dsn)
		assert.Contains(t, LoginsInSource(`db := open("`+dsn+`")`), "tulip-42", dsn)
	}
	assert.Contains(t, loginsInText("Server=db;Password=two words;Uid=app"), "two words")
	assert.Empty(t, LoginsInSource(`connect(host="db", password=chosen_password); f"host=db password={self.password}"; "user=%s password=%s"`))
	assert.Empty(t, loginsInText("PWD=/home/app"))
}

func TestKeysInRequests(t *testing.T) {
	after := func(stream string) *Mask { return NewSet(nil, nil).After([][]byte{[]byte(stream)}).Mask() }
	const key = "made0up1key2"
	for _, header := range []string{"X-Api-Key: ", "apikey: ", "X-PagerDuty-Token: ", "PRIVATE-TOKEN: ", "Authorization: Token ", "authorization: ", "Cookie: a=b; session="} {
		request := "GET / HTTP/1.1\r\nHost: db\r\n" + header + key + "\r\n\r\n"
		assert.Equal(t, stars(request, key), after(request).Text(request))
	}
	for _, stream := range []string{"GET /?api_key=" + key + " HTTP/1.1\r\n", "\x00\x14sk_test_" + key + "\x00"} {
		assert.NotContains(t, after(stream).Text(stream), key)
	}
	assert.Nil(t, after("/tasks/task_test_0000000001 /network_test_lock_one"))
	assert.Nil(t, after("PUT / HTTP/1.1\r\nX-Fencing-Token: 0x100000007\r\nIdempotency-Key: order-17\r\nX-Token: 4294967301\r\n\r\nx-api-key: in-the-body"))
}
