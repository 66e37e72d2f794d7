package external

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/wordline"
)

// cache has the results of one stateless property, by the answers that it got. Such a function makes the same next request after
// the same answers, so its calls form a tree. Walking that tree reads what the function would, without a word to its process.
type cache struct {
	root  *step
	bytes int
	hits  int
	// refuted says that the function has judged equal reads in two ways, so it does keep state.
	refuted bool
}

// step is a line that the checker has sent: a request, or a result.
type step struct {
	words []string
	next  map[string]*step // by the answer to the request
}

// exchange is a line of the checker with its answer, which a result lacks.
type exchange struct{ words, answer []string }

const (
	// A checker cannot rule out state in all the code that a property calls. So the first hits, and a sample of the later
	// ones, are asked anyway.
	auditedHits, auditOneIn = 256, 64
	// maxCacheBytes is for a property that reads times or zxids, which seldom repeat.
	maxCacheBytes, stepBytes = 16 << 20, 400
)

// result returns the line with which the checker would end a call, or nil if it must be asked. The receiver may be nil.
func (c *cache) result(t *properties.Tree) []string {
	if c == nil || c.refuted {
		return nil
	}
	reader, s := treeReader{tree: t}, c.root
	for s != nil && s.next != nil {
		answer, err := reader.answer(s.words)
		if err != nil {
			return nil
		}
		s = s.next[wordline.Join(answer...)]
	}
	if s == nil {
		return nil
	}
	c.hits++
	if c.hits <= auditedHits || c.hits%auditOneIn == 0 {
		return nil
	}
	return s.words
}

// add records a call. The receiver may be nil.
func (c *cache) add(call []exchange) {
	if c == nil || c.refuted {
		return
	}
	if c.root == nil || c.bytes > maxCacheBytes {
		c.root, c.bytes = &step{words: call[0].words}, 0
	}
	s := c.root
	for i, e := range call {
		if !slices.Equal(s.words, e.words) {
			*c = cache{refuted: true}
			return
		}
		if i+1 < len(call) {
			s = c.after(s, wordline.Join(e.answer...), call[i+1].words)
		}
	}
}

// after returns the step that follows an answer. If there is none yet, it gets these words.
func (c *cache) after(s *step, answer string, words []string) *step {
	if s.next == nil {
		s.next = map[string]*step{}
	}
	if s.next[answer] == nil {
		s.next[answer] = &step{words: words}
		c.bytes += stepBytes + len(answer) + len(strings.Join(words, ""))
	}
	return s.next[answer]
}
