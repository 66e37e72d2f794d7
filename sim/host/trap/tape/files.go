//go:build linux && (amd64 || arm64)

package tape

import (
	"path"
	"syscall"
)

// The real kernel reads the files that a process executes or maps, so their content never reaches the tape. Their versions
// do, or a snapshot would go on running a binary that has been rebuilt.

// DependOn says that the thread is about to execute or map a real file. Its path may be empty, or relative to dir.
func (t *Thread) DependOn(dir, file string) {
	if file == "" || !t.session.taping() {
		return
	}
	if !path.IsAbs(file) {
		file = path.Join(dir, file)
	}
	t.session.ask("depend", t.session.versionOf(file))
}

// versionOf returns a checksum that changes whenever a real file does.
func (s *Session) versionOf(file string) uint64 {
	var st syscall.Stat_t
	if syscall.Stat(file, &st) != nil {
		return 0
	}
	return sumOf(s, [...]int64{int64(st.Ino), st.Size, st.Ctim.Nano()})
}
