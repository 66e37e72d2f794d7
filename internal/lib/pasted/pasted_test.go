package pasted

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRepair(t *testing.T) {
	for file, want := range map[string]string{
		"```yaml\r\na: 1\r\n```\r\n":   "\na: 1\n\n",
		"\n  ~~~\n  a: 1\n  ~~~":       "\n\n  a: 1\n",
		"a: 1\n```\n":                  "a: 1\n\n",
		"a:\n\u00a0\u00a0b:\u200b 1\n": "a:\n  b: 1\n",
		"a: |\n  ```\n  text\n  ```\n": "",
		"```\n":                        "\n",
		"":                             "",
	} {
		assert.Equal(t, want, string(Repair([]byte(file))), "%q", file)
	}
}

func TestBlame(t *testing.T) {
	for file, want := range map[string]string{
		"Save this:\n```yaml\na: 1\n```\n": "bad; line 2 is a Markdown fence: keep only what is between the fences",
		"# a\u00a0b\na:\u00a01\n":          "bad; line 2 has a no-break space (U+00A0)",
		"a: 1\n":                           "bad",
	} {
		assert.EqualError(t, Blame([]byte(file), errors.New("bad")), want)
	}
}
