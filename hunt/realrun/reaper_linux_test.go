package realrun

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestNothingOfASessionOutlivesItsRun(t *testing.T) {
	for name, end := range map[string]func(*reaper){
		"closed":    (*reaper).close,
		"abandoned": func(r *reaper) { r.input.Close(); _ = r.shell.Wait() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("TMPDIR", t.TempDir())
			r, err := newReaper()
			require.NoError(t, err)
			require.Equal(t, "/tmp", filepath.Dir(r.dir), "sockets need a short path")
			output, input, err := os.Pipe()
			require.NoError(t, err)
			defer output.Close()
			c := exec.Command("sh", "-c", `timeout 100 sh -c 'echo ready; sleep 100'; true`)
			c.Stdout = input
			_, err = r.start(c)
			require.NoError(t, err)
			input.Close()
			require.NoError(t, output.SetDeadline(time.Now().Add(time.Minute)))
			_, err = bufio.NewReader(output).ReadString('\n')
			require.NoError(t, err)

			end(r)
			_, err = io.ReadAll(output)
			require.NoError(t, err, "a process still has the pipe")
			require.NoFileExists(t, r.dir)
			require.NoDirExists(t, r.target)
		})
	}
}
