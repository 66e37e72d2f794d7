package memlimit

import (
	"fmt"
	"os"
	"runtime"
)

// leastCopies is a lower bound of the memory that reading YAML or JSON takes, as a multiple of its size. A higher one would
// refuse files that can be read.
const leastCopies = 4

// alwaysAdmitted spares ordinary files the look at the limits.
const alwaysAdmitted = 32 << 20

// TooLargeError is about a file that does not fit into the memory of this process.
type TooLargeError struct {
	Path string
	Size int64 // 0 for a pipe
}

func (e *TooLargeError) Error() string {
	what := "it is too large"
	if e.Size > 0 {
		what = fmt.Sprintf("it has %d MiB, which is too much", e.Size>>20)
	}
	return fmt.Sprintf("%s: %s for the memory limit of this process; raise that, or use a smaller file", e.Path, what)
}

// Admit refuses a file of settings that cannot be parsed in the memory that is left. It leaves other errors to the file's reader.
func Admit(path string) error {
	info, err := os.Stat(path)
	if err != nil || info.Size() <= alwaysAdmitted {
		return nil
	}
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	reusable := int64(stats.HeapSys) // Room counts the heap as taken, even after a collection
	if info.Size() > Room()/leastCopies+reusable/leastCopies {
		return &TooLargeError{path, info.Size()}
	}
	return nil
}

// ReadFile is os.ReadFile after Admit.
func ReadFile(path string) ([]byte, error) {
	if err := Admit(path); err != nil {
		return nil, err
	}
	return os.ReadFile(path)
}
