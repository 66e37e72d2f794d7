package zootest

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDifferentTestsHaveDifferentFiles(t *testing.T) {
	tests := map[string]string{}
	for _, test := range []string{"TestX", "TestX/a-b", "TestX/a/b", "TestX/a<b", "TestX/a>b", "TestX/a_b"} {
		assert.NotContains(t, tests, fileStem(test), test)
		assert.True(t, namedFor(fileStem(test)+"-789b.json", test), test)
		tests[fileStem(test)] = test
	}
	assert.Equal(t, "TestX/a-b", tests["TestX-a-b"])
}
