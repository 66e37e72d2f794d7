//go:build zoobreak_exact && linux && (amd64 || arm64)

package guest_test

import (
	"net"
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

func TestTheFileOfAUnixSocketOutlastsAKill(t *testing.T) {
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(dir string) {
			_, err := net.Listen("unix", dir+"/app.sock")
			assert.NoError(t, err)
			assert.NoError(t, os.Chmod(dir+"/app.sock", 0o600))
		})
		m.boot(func(dir string) {
			path := dir + "/app.sock"
			if info, err := os.Stat(path); assert.NoError(t, err) {
				assert.Equal(t, os.ModeSocket|0o600, info.Mode())
			}
			_, err := net.Dial("unix", path)
			assert.ErrorIs(t, err, syscall.ECONNREFUSED)
			_, err = net.Listen("unix", path)
			assert.ErrorIs(t, err, syscall.EADDRINUSE)
			assert.NoError(t, os.Remove(path))
			if l, err := net.Listen("unix", path); assert.NoError(t, err) {
				l.Close()
			}
			assert.NoFileExists(t, path)
		})
	})
}
