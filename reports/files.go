package reports

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/net/pcapng"
)

// OutputDir is where the directory of a finding has the output of its real processes, and their log files.
const OutputDir = "output"

// Links returns a name and a relative URL for each of the finding's Files.
func (f Finding) Links() (all []Detail) {
	for _, file := range f.Files {
		all = append(all, Detail{f.fileLabel(strings.TrimPrefix(file, OutputDir+"/")), escapePath(file)})
	}
	if len(all) > 0 && f.hasTraffic() {
		all = append(all, Detail{pcapng.File, pcapng.File})
	}
	return all
}

// fileLabel puts the name of a host in place of its number: "db1.log" for "server-1.log".
func (f Finding) fileLabel(file string) string {
	if f.Outcome == nil || f.Outcome.History == nil || f.Outcome.History.End == nil {
		return file
	}
	names := f.Outcome.History.End.HostNames
	for _, process := range sorting.Keys(names) {
		rest, found := strings.CutPrefix(file, strings.ReplaceAll(ClientName(process), " ", "-"))
		if found && (rest == ".log" || strings.HasPrefix(rest, "/")) {
			return names[process] + rest
		}
	}
	return file
}

// escapePath leaves nothing that ends a link in Markdown or has a meaning in a URL.
func escapePath(file string) string {
	var b strings.Builder
	for _, c := range []byte(file) {
		if 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.IndexByte("/._-", c) >= 0 {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, "%%%02X", c)
		}
	}
	return b.String()
}
