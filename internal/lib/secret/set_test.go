package secret

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAHarmlessNameHidesOnlyWhatIsSent(t *testing.T) {
	mode := Value{"MODE", "leader-loop-dies", Inherited}
	assert.False(t, mode.IsOutsideSecret())
	s := NewSet([]Value{mode}, nil)
	assert.Nil(t, s.After([][]byte{[]byte("create /sched/leader"), []byte("leader-loop-die")}).Mask())
	sent := s.After([][]byte{[]byte("set leader-loop-dies;")}).Mask()
	assert.Equal(t, "**************** leader-loop-lives /sched/leader", sent.Text("leader-loop-dies leader-loop-lives /sched/leader"))
	assert.Nil(t, s.Mask(), "a set does not change")
}

func TestOrdinaryVariablesAreNoSecretsEvenIfSent(t *testing.T) {
	for name, text := range map[string]string{"USER": "runner", "PWD": "/nowhere/app", "GIT_AUTHOR_NAME": "Nobody", "PORT": "600000"} {
		assert.Nil(t, NewSet([]Value{{name, text, Inherited}}, nil).After([][]byte{[]byte(text)}).Mask(), name)
	}
}

func TestAWordIsNotMaskedInsideAName(t *testing.T) {
	s := NewSet([]Value{{"DB_PASSWORD", "example", Written}}, []string{"examples"})
	assert.Equal(t, "example-rows-kept examples example.com app:*******@db", s.Mask().Text("example-rows-kept examples example.com app:example@db"))
	assert.Equal(t, "*******-rows-kept", s.Widest().Text("example-rows-kept"))
}

func TestPasswordsThatAreWritten(t *testing.T) {
	for _, text := range []string{
		"postgres://app:tulip-42@db/x", "app:tulip-42@tcp(db)/x", "PGPASSWORD=tulip-42 psql", "java -Ddb.password=tulip-42 App", "db --password tulip-42",
		"redis-server --requirepass tulip-42", "port 1\nrequirepass tulip-42\n", "redis-cli -h db -a tulip-42 get k", "mysql -u root -ptulip-42",
		"curl -f -u app:tulip-42 db", "create user a identified by 'tulip-42'", `user_app="tulip-42";`, "Authorization: Bearer tulip-42",
		`{"password": "tulip-42"}`, "zkCli.sh addauth digest app:tulip-42", "etcdctl --user=app:tulip-42 get k",
		"sshpass -p tulip-42 ssh -p 222222 db", "mongosh -u app -p tulip-42",
	} {
		mask := NewSet([]Value{{Text: text, Source: Written}}, nil).Mask()
		assert.Equal(t, strings.ReplaceAll(text, "tulip-42", "********"), mask.Text(text))
	}
	document := map[string]any{"redis": map[string]any{"password": "tulip-42"}, "command": []any{"db", "--password", "two words"}}
	assert.Equal(t, "******** *********", NewSet(FromJSON("", document), nil).Mask().Text("tulip-42 two words"))
}

func TestWrittenSettingsAreNoPasswords(t *testing.T) {
	values := FromEnvironment([]string{"LOCK_KEY=counter", "POSTGRES_HOST_AUTH_METHOD=password", "PASSWORD=$OTHER_NAME", "MODE=leader-loop-dies"})
	values = append(values, FromCommand(strings.Fields("db --password $PASSWORD --password-file secrets.txt --no-password --verbose db://app:${PASSWORD}@db")))
	assert.Nil(t, NewSet(values, nil).Cautious())
}

func TestJavaProperties(t *testing.T) {
	t.Setenv(javaProperties, "empty % db.password tulip%2042 mode leader-loop")
	assert.Equal(t, "******** leader-loop", NewSet(FromEnvironment([]string{javaProperties}), nil).Mask().Text("tulip 42 leader-loop"))
}

func TestLoginsInTraffic(t *testing.T) {
	for _, stream := range []string{
		"\x00\x00\x00\x06digest\x00\x00\x00\x0capp:tulip-42\x00",
		"*2\r\n$4\r\nAUTH\r\n$8\r\ntulip-42\r\n*1\r\n$4\r\nPING\r\n", "*3\r\n$4\r\nauth\r\n$3\r\napp\r\n$8\r\ntulip-42\r\n",
		"GET / HTTP/1.1\r\nAuthorization: Basic YXBwOnR1bGlwLTQy\r\n", "POST / HTTP/1.1\r\n\r\nuser=app&password=tulip-42",
		"\x05PLAIN\x00\x00\x00\x0d\x00app\x00tulip-42\x05en_US", "\x05LOGINS\x00\x00\x00\x03app\x08PASSWORDS\x00\x00\x00\x08tulip-42\x05en_US",
		"\x00\x00\x00\x12\x00\x03\x00\x00user\x00app\x00\x00p\x00\x00\x00\x0dtulip-42\x00",
	} {
		assert.Equal(t, "app ********", NewSet(nil, nil).After([][]byte{[]byte(stream)}).Mask().Text("app tulip-42"), stream)
		for n := range stream {
			loginsInStream([]byte(stream[:n])) // a connection may break anywhere
		}
	}
}

func TestLoginsInSource(t *testing.T) {
	for _, line := range []string{`conn.AddAuth("digest", []byte("app:tulip-42"))`, `const password = "tulip-42"`, `connect(password='tulip-42')`} {
		assert.Equal(t, []string{"tulip-42"}, LoginsInSource(line), line)
	}
	assert.Empty(t, LoginsInSource(`token := counter.Next(); password = os.Getenv("PASSWORD"); c.AddAuth("digest", []byte("app:"+password))`))
}
