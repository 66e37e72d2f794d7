package memlimit

import (
	"io/fs"
	"math"
	"os"
	"path"
	"strconv"
	"strings"
)

// Room returns how many bytes this process may take under the limits of ulimit and of its control groups. Without a limit, or
// without Linux's files, it is math.MaxInt64.
func Room() int64 { return roomIn(os.DirFS("/")) }

func roomIn(root fs.FS) int64 {
	room := int64(math.MaxInt64)
	for limit, usage := range map[string]string{"Max address space": "VmSize:", "Max data size": "VmData:"} {
		if bytes, ok := numberAfter(root, "proc/self/limits", limit); ok {
			usedKiB, _ := numberAfter(root, "proc/self/status", usage)
			room = min(room, bytes-usedKiB<<10)
		}
	}
	files := []string{"memory.max", "memory/memory.limit_in_bytes"}
	for group := wordAfter(root, "proc/self/cgroup", "0::"); len(group) > 1; group = path.Dir(group) {
		files = append(files, path.Join(group, "memory.max"))
	}
	for _, file := range files {
		if bytes, ok := numberAfter(root, path.Join("sys/fs/cgroup", file), ""); ok {
			room = min(room, bytes)
		}
	}
	return room
}

// wordAfter returns the word that follows the beginning of a line, or "".
func wordAfter(root fs.FS, file, beginning string) string {
	text, _ := fs.ReadFile(root, file)
	for line := range strings.Lines(string(text)) {
		rest, found := strings.CutPrefix(line, beginning)
		if words := strings.Fields(rest); found && len(words) > 0 {
			return words[0]
		}
	}
	return ""
}

func numberAfter(root fs.FS, file, beginning string) (int64, bool) {
	n, err := strconv.ParseInt(wordAfter(root, file, beginning), 10, 64)
	return n, err == nil
}
