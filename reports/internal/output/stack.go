package output

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/frames"
)

// cutStack keeps maxFrames lines of a stack: the innermost, unless those would hide the user's first frame. Then it keeps the
// innermost frame, the library's function that the user has called, and the frames from there on.
func cutStack(lines []string, innermostLast bool) []string {
	var starts []int // of the frames, innermost first
	user := -1
	for i := range lines {
		if innermostLast {
			i = len(lines) - 1 - i
		}
		f, ok := frames.Parse(lines[i])
		if ok && user < 0 && frames.IsUsers(f.Site) {
			user = len(starts)
		}
		if ok {
			starts = append(starts, i)
		}
	}
	switch {
	case innermostLast && (user < 2 || starts[user] >= len(lines)-maxFrames):
		return elide(lines, 0, maxFrames)
	case innermostLast: // the source of a frame follows it
		from, to := starts[min(user+1, len(starts)-1)], starts[user-2]
		return slices.Concat(elide(lines[:from], 0, 0), lines[from:to], elide(lines[to:], 0, len(lines)-starts[0]))
	case user < 2 || starts[user] < maxFrames-1:
		return elide(lines, maxFrames, 0)
	}
	called := starts[user-1]
	return slices.Concat(elide(lines[:called], 1, 0), elide(lines[called:], maxFrames-1, 0))
}
