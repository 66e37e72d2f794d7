package secret

import (
	"os"
	"path/filepath"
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
