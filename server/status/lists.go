package status

import (
	"strconv"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/wire"
)

// Commands that list what there is.

func (r *Report) hashCommand() map[string]any {
	all := []map[string]any{}
	for _, d := range r.Digests {
		all = append(all, map[string]any{"zxid": hex(uint64(d.Zxid)), "digest": hex(d.Digest)})
	}
	return map[string]any{"digests": all}
}

// votingView is who votes, and where it is.
func (r *Report) votingView() map[string]any {
	voters := map[string]any{}
	for _, m := range r.Members {
		if m.Role == quorum.Participant {
			voters[m.ID.String()] = map[string]any{
				"server_addresses": []string{m.Host + ":" + strconv.Itoa(int(m.Quorum))}, "election_addresses": []string{m.Host + ":" + strconv.Itoa(int(m.Election))},
				"client_address": m.Client, "learner_type": "PARTICIPANT",
			}
		}
	}
	return map[string]any{"current_config": voters}
}

func (r *Report) watchSummary() map[string]any {
	total, by := 0, r.watching()
	for _, s := range sorting.Keys(by) {
		total += len(by[s])
	}
	return map[string]any{"num_connections": len(by), "num_paths": len(r.Watches.List()), "num_total_watches": total}
}

func (r *Report) watchesCommand() map[string]any {
	paths, by := map[string][]wire.Path{}, r.watching()
	for _, s := range sorting.Keys(by) {
		paths[hex(uint64(s))] = by[s]
	}
	return map[string]any{"session_id_to_watched_paths": paths}
}

func (r *Report) watchesByPath() map[string]any {
	sessions, by := map[wire.Path][]string{}, r.watching()
	for _, s := range sorting.Keys(by) {
		for _, p := range by[s] {
			sessions[p] = append(sessions[p], hex(uint64(s)))
		}
	}
	return map[string]any{"path_to_session_ids": sessions}
}
