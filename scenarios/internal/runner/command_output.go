package runner

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/machine/fs"
	"github.com/zoobreak/zoobreak/internal/host/trap"
)

// transcript is the whole output of a host, over all its incarnations. The run's budget bounds it.
type transcript struct {
	name, host string // see trap.Host
	text       []byte
}

// transcribe returns the function that takes a host's lines. It must be called once for each guest, in their order.
func (r *commandRuntime) transcribe(name, host string, role Role) func(string) {
	if role.Name == "setup" && role.Command == nil {
		name = role.Name
	}
	t, w := &transcript{name: name, host: host}, r.w
	r.transcripts = append(r.transcripts, t)
	if !w.keepsHistory && w.debugging.Print == nil {
		return nil
	}
	return func(text string) {
		if w.finished {
			return
		}
		t.text = fmt.Appendf(t.text, "%11v  %s\n", w.Kernel.Now(), text)
		if w.debugging.Print != nil {
			w.debugging.Print(history.OutputLine{At: w.Kernel.Now(), Process: name, Host: host, Text: w.secrets.Text(text)})
		}
	}
}

// hosts returns the hosts of real processes.
func (w *world) hosts() (all []trap.Host) {
	if r, ok := w.runtimeOf(RealProcess).(*commandRuntime); ok {
		for i, g := range r.guests {
			t := r.transcripts[i]
			all = append(all, trap.Host{Guest: g, Name: t.name, HostName: t.host, Role: r.roles[i], Output: t.text, Secrets: w.secrets})
		}
	}
	return all
}

// logName matches the paths that are taken for logs, if they hold text: x.log, x.log.1, nohup.out, and all below log or logs.
var logName = regexp.MustCompile(`(?i)[._-](log|out|err)([._-][^/]*)?$|/logs?/|/(log|logfile|stdout|stderr)$`)

// Of a host's logs, so many files and bytes are kept. Those with a log's extension come first.
const maxLogFiles, maxLogBytes = 100, 64 << 20

// outputFiles returns the output of each host of real processes, and the log files that it has now.
func (w *world) outputFiles() (all []history.File) {
	for _, h := range w.hosts() {
		if len(h.Output) > 0 {
			all = append(all, history.File{Name: h.FileName() + ".log", Content: h.Output})
		}
		all = append(all, logFiles(h)...)
	}
	return all
}

func logFiles(h trap.Host) (all []history.File) {
	changes := slices.DeleteFunc(h.ChangedFiles(), func(c fs.Change) bool {
		return c.Removed || c.Mode&fs.TypeMask != fs.TypeRegular || c.Size == 0 || !logName.MatchString(c.Path)
	})
	rank := map[bool]int{false: 1}
	slices.SortStableFunc(changes, func(a, b fs.Change) int {
		return rank[strings.HasSuffix(a.Path, ".log")] - rank[strings.HasSuffix(b.Path, ".log")]
	})
	room := maxLogBytes
	for _, c := range changes {
		if c.Size > room || len(all) == maxLogFiles {
			continue
		}
		content, errno := h.ReadChangedFile(c.Path)
		if errno == 0 && bytes.IndexByte(content[:min(len(content), 512)], 0) < 0 { // a power loss may leave zeros further on
			all, room = append(all, history.File{Name: path.Join(h.FileName(), h.RealPath(c.Path)), Content: content}), room-len(content)
		}
	}
	return all
}

// filesLost returns the servers whose files a power loss has taken because they were not on a disk.
func (r *commandRuntime) filesLost() (all []history.FilesLost) {
	for n := 1; n <= r.w.plan.Servers; n++ {
		i := slices.IndexFunc(r.servers, func(g *trap.Guest) bool { return g.Number() == history.ServerAsClient(n) })
		if i < 0 {
			continue
		}
		if lost := r.servers[i].FilesLost(); lost.File != "" {
			lost.Server, lost.Role = n, r.roleOf(r.servers[i])
			all = append(all, lost)
		}
	}
	return all
}
