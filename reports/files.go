package reports

import (
	"net/url"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/net/pcapng"
)

// OutputDir is where the directory of a finding has the output of its real processes, and their log files.
const OutputDir = "output"

// Links returns a name and a relative URL for each of the finding's Files.
func (f Finding) Links() (all []Detail) {
	for _, file := range f.Files {
		all = append(all, Detail{f.fileLabel(strings.TrimPrefix(file, OutputDir+"/")), (&url.URL{Path: file}).EscapedPath()})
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
