package trap

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
)

func TestWrittenCallsAreMaskedAsSoonAsASecretIsKnown(t *testing.T) {
	name := filepath.Join(t.TempDir(), "calls")
	l, err := openCallLog(name)
	require.NoError(t, err)
	known := func(text string) *secret.Mask { return secret.NewSet(nil, nil).With([]string{text}).Mask() }

	fmt.Fprintln(l.appended, `access "/tmp/access" = 0`)
	l.learn(known("access"))
	fmt.Fprintln(l.appended, `stat "/tmp/hunter2" = 0`)
	require.Equal(t, "****** *******", l.learn(known("hunter2")).Text("access hunter2"), "it keeps the secrets of earlier runs")

	text, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Equal(t, "access \"/tmp/******\" = 0\nstat \"/tmp/*******\" = 0\n", string(text))
}
