package reports

import "github.com/zoobreak/zoobreak/history"

// withVersion ends the step of a process that has two versions with the one that it runs.
func (w wording) withVersion(s Step) Step {
	var version history.Version
	for _, f := range w.versions[s.Actor] {
		isStart := f.At == s.At && f.Seq == s.Pos+1 // a start is recorded just before its version
		if f.Seq <= s.Pos || isStart {
			version = f.Version
		}
	}
	if version != "" {
		s.Text += " [" + string(version) + "]"
	}
	return s
}
