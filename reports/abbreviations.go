package reports

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// longID matches a GUID, with or without dashes, and the id of a session.
	longID = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32,}|0x[0-9a-f]{15,16}\b`)
	// libraryFolder matches where the packages of Python or Go are installed.
	libraryFolder = regexp.MustCompile(`/[^\s"]*/(site-packages|dist-packages|pkg/mod)/`)
)

// abbreviated shortens what programs have named at length. Ids that would then look alike stay whole.
func abbreviated(text string) string {
	const kept = 4
	short := func(id string) string { return id[:kept] + ".." + id[len(id)-kept:] }
	ids := longID.FindAllString(text, -1)
	text = longID.ReplaceAllStringFunc(text, func(id string) string {
		isNumber := strings.Trim(id, "0123456789") == ""
		if isNumber || slices.ContainsFunc(ids, func(other string) bool { return other != id && short(other) == short(id) }) {
			return id
		}
		return short(id)
	})
	return libraryFolder.ReplaceAllString(text, ".../")
}
