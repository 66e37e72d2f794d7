package deployment

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// transcript is the whole output of a host, over all its incarnations. The run's budget bounds it.
type transcript struct {
	name, host string // see trap.Host
	text       []byte
}

// transcribe returns the function that takes a host's lines. It must be called once for each guest, in their order.
func (d *Deployment) transcribe(name, host string, role resolved.Role) func(string) {
	if role.Name == "setup" && role.Command == nil {
		name = role.Name
	}
	t := &transcript{name: name, host: host}
	d.transcripts = append(d.transcripts, t)
	if !d.options.History && d.options.Print == nil {
		return nil
	}
	return func(text string) {
		if d.muted {
			return
		}
		t.text = fmt.Appendf(t.text, "%11v  %s\n", d.now(), text)
		if d.options.Print != nil {
			d.options.Print(history.OutputLine{At: d.now(), Process: name, Host: host, Text: d.liveMask().Text(text)})
		}
	}
}

// Hosts returns the hosts of real processes, with the mask for what is saved of them.
func (d *Deployment) Hosts(m *secret.Mask) (all []trap.Host) {
	for i, g := range d.guests {
		t := d.transcripts[i]
		all = append(all, trap.Host{Guest: g, Name: t.name, HostName: t.host, Role: d.roles[i], Output: t.text, Secrets: m})
	}
	return all
}

// logName matches the paths that are taken for logs, if they hold text: x.log, x.log.1, nohup.out, and all below log or logs.
var logName = regexp.MustCompile(`(?i)[._-](log|out|err)([._-][^/]*)?$|/logs?/|/(log|logfile|stdout|stderr)$`)

// Of a host's logs, so many files and bytes are kept. Those with a log's extension come first.
const maxLogFiles, maxLogBytes = 100, 64 << 20

// OutputFiles returns the output of each host of real processes, and the log files that it has now.
func (d *Deployment) OutputFiles() (all []history.File) {
	for _, h := range d.Hosts(nil) { // the run masks its whole outcome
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
	sorting.Stable(changes, func(a, b fs.Change) int {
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
func (d *Deployment) filesLost() (all []history.FilesLost) {
	for n := 1; n <= len(d.scenario.Servers); n++ {
		i := slices.IndexFunc(d.servers, func(g *trap.Guest) bool { return g.Number() == history.ServerAsClient(n) })
		if i < 0 {
			continue
		}
		if lost := d.servers[i].FilesLost(); lost.File != "" {
			lost.Server, lost.Role = n, d.roleOf(d.servers[i])
			all = append(all, lost)
		}
	}
	return all
}
