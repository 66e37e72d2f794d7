package held

import "strings"

// CounterName is the name of a counter in a sentence. One that is named after its lock would be taken for that znode.
func CounterName(name string) string {
	if strings.HasPrefix(name, "/") {
		return "the counter of " + name
	}
	return name
}
