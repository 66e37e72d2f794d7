package program

import (
	"os"
	"strconv"
)

// searchJarsOnce reports whether has is true for any jar. It keeps the answer in a file, unless that is "", because each worker
// would otherwise unpack the jars. The name of the file must cover their versions. A jar that cannot be read counts as false,
// and that answer is not kept, because the failure may pass.
func searchJarsOnce(file string, jars []string, has func(jar string) (bool, error)) bool {
	kept, _ := os.ReadFile(file)
	if found, err := strconv.ParseBool(string(kept)); err == nil {
		return found
	}
	found, isComplete := false, true
	for i := 0; i < len(jars) && !found; i++ {
		var err error
		found, err = has(jars[i])
		isComplete = isComplete && err == nil
	}
	if file != "" && (found || isComplete) {
		_ = writeOnce(file, strconv.AppendBool(nil, found)) // without it the next worker is only slower
	}
	return found
}
