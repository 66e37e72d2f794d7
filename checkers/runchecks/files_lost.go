package runchecks

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// WarnOfLostFiles says so if a finding follows a power loss that took files which no real machine would have lost.
func WarnOfLostFiles(log *history.Log, out *outcome.Outcome) {
	for _, lost := range log.End.FilesLost {
		at := slices.IndexFunc(log.Facts, func(f history.Fact) bool {
			return f.Kind == history.FaultOn && f.Fault.Is("powerloss") && f.Hosts != nil && slices.Contains(f.Hosts.Servers, lost.Server)
		})
		follows := func(f outcome.Finding) bool {
			return len(f.Evidence) == 0 || slices.Max(f.Evidence) > log.Facts[at].Seq
		}
		if at >= 0 && slices.ContainsFunc(out.Findings(), follows) {
			out.Warn(lostFilesWarning(lost))
		}
	}
}

func lostFilesWarning(lost history.FilesLost) history.Warning {
	w := history.Warning{Kind: warnings.InputSuspect, Subject: lost.Role, Remedy: `give the role "disk: true", and keep its data in /simdisk`}
	switch {
	case lost.HasDisk:
		w.Message = fmt.Sprintf("the role %s syncs files outside its disk, such as %s, so a power loss took them", lost.Role, lost.File)
		w.Remedy = "keep its data in /simdisk: /tmp, /run and /dev/shm are in memory"
	case lost.Synced:
		w.Message = fmt.Sprintf("the role %s has no disk, so a power loss took its synced files too, such as %s", lost.Role, lost.File)
	default:
		w.Message = fmt.Sprintf("the role %s has no disk, so a power loss took all its files, such as %s", lost.Role, lost.File)
	}
	w.Message += "; the finding may follow from that"
	return w
}
