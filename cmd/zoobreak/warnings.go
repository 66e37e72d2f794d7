package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/regression"
)

// warnNow prints a warning that belongs to no result, such as one about the command's inputs.
func warnNow(w io.Writer, kind history.WarningKind, format string, args ...any) {
	fmt.Fprintln(w, "zoobreak: warning:", strings.Join(regression.Warning(kind, "", format, args...).Lines(), "\n"))
}
