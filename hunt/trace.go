package hunt

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
	"github.com/zoobreak/zoobreak/reports"
)

// TraceEvent is one event of a run, and one line of TraceFile.
type TraceEvent = outcome.TraceEvent

func encodeTrace(events []TraceEvent) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	for _, event := range events {
		if err := e.Encode(event); err != nil {
			panic("campaign: an event cannot be encoded: " + err.Error())
		}
	}
	return b.Bytes()
}

func decodeTrace(file []byte) (all []TraceEvent, err error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	d := jsonplace.Decoder{IgnoreCase: true, IgnoreUnknown: true}
	for n, line := range textfile.Lines(text) {
		var e TraceEvent
		if err := d.DecodeAt(n, line, &e); err != nil {
			return nil, err
		}
		upgradeTraceEvent(&e)
		all = append(all, e)
	}
	return all, nil
}

// messages are what the network carried between servers, clients and what is outside of the service.
func messages(log *history.Log, trace []TraceEvent) (all []reports.Message) {
	names := map[string]string{}
	nameOf := func(address string) string {
		if _, known := names[address]; !known {
			names[address] = hostName(log, address)
		}
		return names[address]
	}
	for _, e := range trace {
		if from, to := nameOf(e.Packet.From), nameOf(e.Packet.To); from != "" && to != "" {
			all = append(all, reports.Message{Sent: e.Packet.Sent, At: e.At, From: from, To: to, Bytes: e.Packet.Bytes})
		}
	}
	return all
}

// hostName is what reports call the host with an address; see sim.ServerHost and sim.ClientHost.
func hostName(log *history.Log, address string) string {
	var net, n int
	if _, err := fmt.Sscanf(address, "10.0.%d.%d", &net, &n); err != nil {
		return ""
	}
	switch net {
	case 0:
		return log.HostName(history.ServerAsClient(n))
	case 1:
		return log.HostName(n)
	case 2:
		return reports.ClientName(0)
	case 3:
		return reports.Outside
	}
	return ""
}
