package program

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNamesInTheTemporaryDirectory(t *testing.T) {
	assert.Equal(t, []string{"/tmp/a", "/tmp/b.jar", "/tmp/c"}, namesInTemp("-I/tmp/a/x:/var/tmp/no:/tmp/b.jar:-I/tmp/no:key=/tmp/c"))
}
