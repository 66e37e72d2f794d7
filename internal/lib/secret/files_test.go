package secret

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLoginsInFile(t *testing.T) {
	name := filepath.Join(t.TempDir(), "app.py")
	require.NoError(t, os.WriteFile(name, []byte(`PASSWORD = "changeme"
API_KEY = "k-81723"
URL = "db://app:Elm-4-x@db/x"
token = "fencing"
TOKEN = "/locks/token"
`), 0o666))
	require.Subset(t, LoginsInFile(name), []string{"changeme", "k-81723", "Elm-4-x"})
	require.NotContains(t, LoginsInFile(name), "fencing")
	require.NotContains(t, LoginsInFile(name), "/locks/token")
}

func TestSecretsInSettingsFiles(t *testing.T) {
	masked := func(name, content string) string {
		file := filepath.Join(t.TempDir(), "real")
		require.NoError(t, os.WriteFile(file, []byte(content), 0o666))
		return NewSet(nil, nil).With(InSettingsFile(name, file)).Mask().Text(content)
	}
	for name, content := range map[string]string{
		"/run/secrets/db": "tulip-42\n", "/app/db_password.txt": "tulip-42", "/app/api-token": "tulip-42\n",
		"/app/.env": "MODE=leader-loop\nDB_PASSWORD=tulip-42\n", "/etc/redis.conf": "# requirepass foobared\nrequirepass tulip-42\n",
		"/app/app.yaml": "db:\n  url: postgres://app:tulip-42@db/x\n  token: fencing\n", "/app/app.json": `{"api_key": "tulip-42"}`,
		"/tls/both.pem": "-----BEGIN CERTIFICATE-----\nMIIBpublic\n-----END CERTIFICATE-----\n-----BEGIN EC PRIVATE KEY-----\ntulip-42\n-----END EC PRIVATE KEY-----\n",
	} {
		require.Equal(t, strings.ReplaceAll(content, "tulip-42", "********"), masked(name, content), name)
	}
	for name, content := range map[string]string{
		"/etc/passwd": "app:x:1:1::/home/app:/bin/sh\n", "/etc/nsswitch.conf": "passwd: compat\n", "/app/fencing-token": "1000001\n",
		"/app/notes.txt": "tulip-42\n", "/app/get-token": "#!/bin/sh", "/app/app.yaml": "password: ${DB_PASSWORD}\nsecret: /run/db\n",
	} {
		require.Equal(t, content, masked(name, content), name)
	}
}
