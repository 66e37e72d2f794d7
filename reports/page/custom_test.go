package page

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestTheDiagramOfAClusterShowsMembersLeaderAndWhomAFaultHit(t *testing.T) {
	log := &history.Log{}
	for server := 1; server <= 3; server++ {
		log.Fact(history.Fact{Kind: history.Started, Server: server, Client: history.ServerAsClient(server)})
	}
	log.Fact(history.Fact{Kind: history.Role, Server: 2, Role: history.Leading})
	log.Return(log.Call(0, history.Op{Client: history.ServerAsClient(1), Kind: history.Note, Name: "ready"}), 0, history.OK, nil)
	pause := &history.Fault{Kind: "pause", Who: history.Target{Kind: "majority"}}
	log.Fact(history.Fact{Kind: history.FaultOn, Fault: pause, Hosts: &history.Hosts{Servers: []int{2, 3}}})

	processes := &outcome.Processes{Service: "store", Servers: []string{"store", "store", "store"}}
	d := look(reports.Finding{Outcome: &outcome.Outcome{History: log, Processes: processes}}).Diagram
	lane := func(i int) string { return d.Words[d.Lanes[i]] }
	require.Len(t, d.Lanes, 4, "a server's log line has no lane of its own")
	var bars []string
	for _, b := range d.Bars {
		bars = append(bars, lane(b.Lane)+" "+b.Kind)
		for _, on := range b.On {
			bars = append(bars, "on "+lane(on))
		}
	}
	require.Equal(t, []string{
		"server 1 following", "server 2 following", "server 3 following", "server 2 leading", "faults fault", "on server 2", "on server 3",
	}, bars)
}
