package progress

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/reports"
)

// relayEnv names a file to which tests append their progress.
const relayEnv = "ZOOBREAK_PROGRESS"

// Relay copies the progress of the tests that get env to a writer, until stop is called. The go command usually prints a
// package's output only when all its tests have ended. If no temporary file can be made, env is empty.
func Relay(to io.Writer) (env []string, stop func()) {
	file, err := os.CreateTemp("", "zoobreak-progress-")
	if err != nil {
		return nil, func() {}
	}
	done := make(chan struct{})
	var copying sync.WaitGroup
	copying.Go(func() {
		for open := true; open; {
			select {
			case _, open = <-done:
			case <-time.After(200 * time.Millisecond):
			}
			_, _ = io.Copy(to, struct{ io.Reader }{file}) // a lost line of progress harms no result
		}
	})
	return []string{relayEnv + "=" + file.Name()}, func() {
		close(done)
		copying.Wait()
		file.Close()
		os.Remove(file.Name())
	}
}

// Relayed reports whether this test runs under a Relay.
func Relayed() bool { return os.Getenv(relayEnv) != "" }

// Println shows a line of a test's progress: through the Relay if there is one, and otherwise on standard error.
func Println(line string) {
	to := os.Stderr
	if file, err := os.OpenFile(os.Getenv(relayEnv), os.O_WRONLY|os.O_APPEND, 0); err == nil {
		defer file.Close()
		to = file
	}
	fmt.Fprintln(to, reports.Printable(line))
}
