package trap

import (
	"bufio"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
)

// TraceEnv names a file to which every trapped call is appended. Two such files show where two runs part.
const TraceEnv = "ZOOBREAK_SYSCALLS"

// callLog is that file. Each line is written at once, so that a run that hangs or is killed leaves all its calls. A secret that
// becomes known later is overwritten in place, which is safe while other workers append.
type callLog struct {
	appended *os.File
	inPlace  *os.File // nil for a pipe or a terminal
	start    int64    // the size of the file before this process's lines

	mu     sync.Mutex
	mask   *secret.Mask // has the secrets of all runs so far, because one may reveal what another only uses
	latest *secret.Mask // the last argument of learn
}

// traceFile returns nil if calls are not traced.
var traceFile = sync.OnceValue(func() *callLog {
	if os.Getenv(TraceEnv) == "" {
		return nil
	}
	l, err := openCallLog(os.Getenv(TraceEnv))
	if err != nil {
		fmt.Fprintf(os.Stderr, "zoobreak: %s: %v\n", TraceEnv, err)
	}
	return l
})

func openCallLog(name string) (*callLog, error) {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		return nil, err
	}
	l := &callLog{appended: f}
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
		l.start = info.Size()
		if l.inPlace, err = os.OpenFile(name, os.O_RDWR, 0); err != nil {
			f.Close()
			return nil, err
		}
	}
	return l, nil
}

// MaskTrace removes secrets from the file of TraceEnv, also from the lines that are already there.
func MaskTrace(m *secret.Mask) {
	if l := traceFile(); l != nil {
		l.learn(m)
	}
}

// learn adds secrets, and returns the mask for the next line.
func (l *callLog) learn(m *secret.Mask) *secret.Mask {
	l.mu.Lock()
	defer l.mu.Unlock()
	if m == l.latest {
		return l.mask
	}
	before := l.mask
	if l.mask, l.latest = l.mask.Union(m), m; l.mask != before && l.inPlace != nil {
		if err := l.maskWritten(); err != nil {
			fmt.Fprintf(os.Stderr, "zoobreak: %s: %v\n", TraceEnv, err)
		}
	}
	return l.mask
}

// maskWritten masks the quoted path of each line, which is all that comes from a program.
func (l *callLog) maskWritten() error {
	lines := bufio.NewReader(io.NewSectionReader(l.inPlace, l.start, math.MaxInt64-l.start))
	for at := l.start; ; {
		line, err := lines.ReadString('\n')
		if err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		if first, last := strings.IndexByte(line, '"')+1, strings.LastIndexByte(line, '"'); first < last {
			for _, span := range l.mask.Spans(line[first:last]) {
				if _, err := l.inPlace.WriteAt([]byte(strings.Repeat("*", span[1]-span[0])), at+int64(first+span[0])); err != nil {
					return err
				}
			}
		}
		at += int64(len(line))
	}
}
