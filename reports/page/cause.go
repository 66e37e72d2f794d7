package page

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/defects"
)

// Cause returns a few sentences to stand beside the line to look at: the leads of a stall, or else the marked steps.
func (v view) Cause() (sentences []string) {
	if lead := strings.TrimSpace(v.F.Lead()); lead != "" {
		return strings.Split(lead, "\n")
	}
	for _, s := range v.Steps {
		if s.Chief && s.Mark != "" {
			sentences = append(sentences, fmt.Sprintf("At %s, %s.", s.At, s.Sentence()))
		}
	}
	const most = 3
	return sentences[max(0, len(sentences)-most):]
}

// Defect says whose fault the finding is, if it is a library's.
func (v view) Defect() string { return defects.Describe(v.F.Finding.Defect) }
