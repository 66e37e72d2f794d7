package spec

import (
	"bytes"
	"encoding/json"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
)

// writtenValues returns all values of a file, so that a field which is added later is searched for passwords too.
func writtenValues(text []byte) []secret.Value {
	var document any
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	_ = d.Decode(&document) // the file has been decoded before
	return secret.FromJSON("", document)
}
