package page

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
)

// Address returns the fragment at which the script shows an event.
func (v view) Address(event int) string {
	if i := slices.Index(v.Diagram.Story, event); i >= 0 {
		return fmt.Sprintf("#step-%d", i+1)
	}
	return fmt.Sprintf("#event-%d", event+1)
}

// command is a command line around the finding's folder, which the script replaces with the place where the page is now.
type command struct{ Before, Folder, After string }

// Command finds the folder among the words of a command, alone or at the start of a file's path.
func (v view) Command(line string) command {
	if v.F.Dir == "" {
		return command{Before: line}
	}
	folder := cmdline.Quote(cmdline.Path(v.F.Dir))
	if at := regexp.MustCompile(`[ =](` + regexp.QuoteMeta(folder) + `)([ /]|$)`).FindStringSubmatchIndex(line); at != nil {
		return command{line[:at[2]], folder, line[at[3]:]}
	}
	return command{Before: line}
}
