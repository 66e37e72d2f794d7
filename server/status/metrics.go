package status

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// metric is one figure, named as in mntr without its prefix.
type metric struct {
	name, kind, help string
	value            string
}

func gauge[T int | int64](name, help string, v T) metric {
	return metric{name, "gauge", help, strconv.FormatInt(int64(v), 10)}
}

func counter(name, help string, v int64) metric {
	return metric{name, "counter", help, strconv.FormatInt(v, 10)}
}

func (r *Report) metrics() []metric {
	t, c := &r.Traffic, &r.Counts
	_, _, watches := r.Watches.Counts()
	all := []metric{
		{"avg_latency", "gauge", "mean time from a request's last byte to its reply, in milliseconds", average(t.Latency)},
		gauge("min_latency", "minimum request latency, in milliseconds", t.Latency.Min.Milliseconds()),
		gauge("max_latency", "maximum request latency, in milliseconds", t.Latency.Max.Milliseconds()),
		counter("packets_received", "frames and four-letter words from clients", t.Received),
		counter("packets_sent", "frames to clients", t.Sent),
		counter("bytes_received_count", "bytes from clients", t.BytesReceived),
		counter("response_bytes", "bytes to clients", t.BytesSent),
		gauge("num_alive_connections", "client connections", t.Connections),
		gauge("outstanding_requests", "requests that wait for their reply", t.Outstanding),
		counter("connection_request_count", "client connections accepted", t.Accepted),
		counter("connection_rejected", "client connections refused by the connection limit", t.Rejected),
		counter("sessionless_connections_expired", "connections that never asked for a session", t.Sessionless),
		counter("request_throttle_wait_count", "times a client was not read because too many requests waited", t.Held),
		gauge("znode_count", "nodes", r.nodes()),
		gauge("approximate_data_size", "bytes of data and paths", r.Tree.Bytes()+r.Tree.PathBytes()),
		gauge("watch_count", "watches", watches),
		gauge("ephemerals_count", "ephemeral nodes", r.ephemerals()),
		gauge("global_sessions", "sessions", len(r.Tree.Sessions())),
		gauge("local_sessions", "local sessions", len(r.Local)),
		gauge("uptime", "uptime, in milliseconds", r.uptime().Milliseconds()),
		counter("looking_count", "elections started", c.Looking),
		counter("stale_sessions_expired", "sessions that this server has expired as the leader", c.Expired),
		counter("unexpected_peer_messages", "protocol violations by peers; each closed its connection", c.Unexpected),
		counter("peer_connections_turned_away", "connections to the peer ports that were refused because too many were unidentified", c.TurnedAway),
		counter("client_connections_cut_off", "client connections closed because too many replies were unread", c.CutOff),
		counter("cnt_fsynctime", "batches that the disk has made durable", c.Batches),
		counter("sum_fsynctime", "total time of disk syncs, in milliseconds", c.Syncing.Milliseconds()),
		gauge("max_fsynctime", "longest disk sync, in milliseconds", c.MaxSync.Milliseconds()),
	}
	if r.Mode() == "leader" {
		all = append(all,
			gauge("learners", "servers that follow", r.Node.Learners),
			gauge("synced_followers", "followers that are synchronized", r.Node.Synced),
			gauge("outstanding_proposals", "proposals that are not committed yet", r.Node.Proposals))
	}
	return all
}

// Metrics is the report in the text format of Prometheus.
func (r *Report) Metrics() string {
	var b strings.Builder
	for _, m := range r.metrics() {
		fmt.Fprintf(&b, "# HELP %s %s\n# TYPE %s %s\n%s %s\n", m.name, m.help, m.name, m.kind, m.name, m.value)
	}
	fmt.Fprintf(&b, "# HELP server_state 1 for this server's role\n# TYPE server_state gauge\nserver_state{state=%q} 1\n", r.Mode())
	fmt.Fprintf(&b, "# HELP serving 1 if clients are served\n# TYPE serving gauge\nserving %d\n", number(r.Node.Serving))
	return b.String()
}

func number(b bool) int {
	if b {
		return 1
	}
	return 0
}

// abbreviation is what cons calls an operation.
func abbreviation(op wire.OpCode) string {
	if s, ok := abbreviations[op]; ok {
		return s
	}
	return "NA"
}

var abbreviations = map[wire.OpCode]string{
	wire.OpCreate: "CREA", wire.OpCreate2: "CREA", wire.OpDelete: "DELE", wire.OpExists: "EXIS", wire.OpGetData: "GETD",
	wire.OpSetData: "SETD", wire.OpGetACL: "GETA", wire.OpSetACL: "SETA", wire.OpGetChildren: "GETC",
	wire.OpGetChildren2: "GETC", wire.OpSync: "SYNC", wire.OpPing: "PING", wire.OpMulti: "MULT", wire.OpMultiRead: "MULTIR",
	wire.OpCheck: "CHEC", wire.OpReconfig: "RECO", wire.OpSetWatches: "SETW", wire.OpSetWatches2: "SETW2",
	wire.OpAddWatch: "ADDW", wire.OpCheckWatches: "CHKW", wire.OpRemoveWatches: "REMW", wire.OpAuth: "AUTH",
	wire.OpGetEphemerals: "GETE", wire.OpGetAllChildrenNumber: "GACN", wire.OpCreateContainer: "CREC", wire.OpCreateTTL: "CRTT",
	wire.OpWhoAmI: "WHOA", wire.OpSASL: "SASL", wire.OpCreateSession: "SESS", wire.OpCloseSession: "CLOS",
}
