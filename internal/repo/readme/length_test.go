package readme

import (
	"os/exec"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// docs/design/contributing.md names these limits, and says how to make room.
const (
	maxGuideWords = 24_700
	maxWords      = 148_000
)

func TestTheManualStaysShort(t *testing.T) {
	t.Parallel()
	// Only Git can tell the pages from the reports and installed packages that tests leave behind.
	tracked, err := exec.Command("git", "-C", root, "ls-files", "*.md").Output()
	if err != nil || len(tracked) == 0 {
		t.Skip("it needs a Git checkout")
	}
	guides, all := 0, 0
	for line := range strings.Lines(string(tracked)) {
		page := strings.TrimSpace(line)
		words := len(strings.Fields(document(t, page)))
		all += words
		if page == "README.md" || path.Dir(page) == "docs" {
			guides += words
		}
	}
	assert.LessOrEqual(t, guides, maxGuideWords, "the README and docs/*.md are too long: remove a topic")
	assert.LessOrEqual(t, all, maxWords, "the Markdown files are too long: remove a topic")
}
