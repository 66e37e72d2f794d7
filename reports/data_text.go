package reports

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// abridgedData matches the form in which a history stores long data: see history.Abridge.
var abridgedData = regexp.MustCompile(`^(.*\.\.\.)( \(\d+ bytes), hash [0-9a-f]{16}\)$`)

// dataText quotes a node's data. Text with quotes of its own, such as JSON, gets backquotes, so that it needs no escapes,
// and is shown without its hash. Other data keeps the hash, which may be all that a reader can compare.
func dataText(data string) string {
	if !strings.Contains(data, `"`) || !strconv.CanBackquote(data) || Printable(data) != data {
		return name(strconv.Quote(data))
	}
	if m := abridgedData.FindStringSubmatch(data); m != nil {
		return "`" + name(m[1]) + "`" + m[2] + ")"
	}
	return "`" + name(data) + "`"
}

func contentText(g *history.Guest) string {
	if g.Missing {
		return g.Content()
	}
	return dataText(g.Data)
}
