package correct

import (
	"cmp"
	"strings"
)

// Precondition describes the event without which a rule cannot be violated. Checkers count these events under keys
// that are part of the JSON output and so cannot be reworded. Any other key, such as a custom one, is its own description.
func Precondition(key string) string { return cmp.Or(preconditions[key], key) }

// Preconditions lists several of them in one line.
func Preconditions(keys []string) string {
	all := make([]string, len(keys))
	for i, key := range keys {
		all[i] = Precondition(key)
	}
	return strings.Join(all, "; ")
}

var preconditions = map[string]string{
	"a directory was gone":                     "parent node was deleted",
	"a node of another name":                   "foreign node in the directory",
	"another one led since":                    "another client led in between",
	"answer with a zxid":                       "client recorded a reply's zxid",
	"asked for while held":                     "lock requested while held",
	"calendar was wrong":                       "wall clock was wrong",
	"connection fell silent":                   "connection went silent",
	"disconnected while asked for":             "disconnected during a call",
	"disconnected while it held":               "holder disconnected",
	"disconnected while somebody waited":       "disconnected while waiting for a watch",
	"event told":                               "watch notification delivered",
	"fault before healing":                     "a fault fired",
	"members came and went":                    "membership changed",
	"node asked for by what is no path":        "request with an invalid path",
	"node gone while it held":                  "holder's node deleted",
	"nobody else may enter":                    "all permits taken",
	"numbers ran over":                         "sequence numbers overflowed",
	"program died while it asked":              "client crashed during a call",
	"program died while it held":               "holder crashed",
	"program stood still":                      "program paused",
	"read after a write of one's own":          "read after the client's own write",
	"read behind the newest write":             "read lagged the newest write",
	"sequential node made":                     "sequential node created",
	"server broken to the end":                 "server stayed faulty to the end",
	"session ended while somebody waited":      "session ended while waiting for a watch",
	"session lost of who gave something":       "producer lost its session",
	"session lost while asked for":             "session lost during a call",
	"session lost while held":                  "holder lost its session",
	"session of one server used":               "local session used",
	"session ran out":                          "silent client's session expired",
	"session ran out of time":                  "session expired",
	"several were acquired":                    "several locks acquired together",
	"task was done again":                      "task ran again",
	"told of a loss":                           "holder notified of a loss",
	"two at one time":                          "concurrent calls",
	"two drew at one time":                     "concurrent requests for a number",
	"two wanted the same":                      "two clients contended",
	"waited behind another":                    "client queued after another",
	"watched change shown by an answer":        "reply showed a watched change",
	"watched change while its client was away": "watched node changed during a disconnection",
	"write beside another":                     "concurrent writes",
}
