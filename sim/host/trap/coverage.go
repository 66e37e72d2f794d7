//go:build linux && (amd64 || arm64)

package trap

import "github.com/zoobreak/zoobreak/sim/callsites/golang"

// reportCoverage is called before the real process is gone.
func (p *process) reportCoverage() {
	report := p.host.guest.config.Covered
	if report == nil || len(p.threads()) == 0 {
		return
	}
	t := p.threads()[0]
	if b, err := golang.Open(t.Executable()); err == nil && b.IsCovered {
		c, err := b.Coverage(t.Thread, t.auxv)
		report(b, c, err)
	}
}
