package actor

import "github.com/zoobreak/zoobreak/history"

// Versions returns the starts of each process that has two versions, in order.
func Versions(log *history.Log) map[Actor][]*history.Fact {
	all := map[Actor][]*history.Fact{}
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.VersionStarted {
			all[Process(f.Client)] = append(all[Process(f.Client)], f)
		}
	}
	return all
}
