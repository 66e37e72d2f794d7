package spec

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/workloads"
)

// A file is refused, or is a scenario that draws plans without a panic.
func FuzzRead(f *testing.F) {
	f.Add([]byte(small))
	f.Add([]byte(`{"scenario":1,"name":"a","like":"servers","servers":3,"observers":1,"spares":0,"clients":2,"duration":"9s","settle":"8s","session_timeout":"2s",
		"faults":{"kinds":["stall","slow-link"],"max":2,"from":"1s","until":"2s","events":["logged"],"stages":["commit"],"limits":["1s"]},"varies":["knobs"],"min_ops":1}`))
	f.Add([]byte(`{"scenario":1,"name":"b","like":"servers-core","servers":3,"clients":1,"faults":{"kinds":[],"max":1}}`))
	f.Add([]byte(`{"scenario":1,"name":"c","like":"outages","servers":1,"clients":0,"faults":{"story":true,"stages":[],"events":[]}}`))
	f.Fuzz(func(t *testing.T, file []byte) {
		if s, _, err := Read(file); err == nil {
			require.Equal(t, s.Name, s.Draw(tries+1).Scenario)
		}
	})
}

func TestProgramsRefuseValuesThatTheyWouldMisread(t *testing.T) {
	t.Parallel()
	refused := map[string]bool{}
	for _, s := range library.All() {
		if s.Program == nil {
			continue
		}
		p := s.Draw(1)
		require.NoError(t, s.Admit(p), s.Name)
		for _, verb := range s.Program.Verbs {
			p.Ops = []workloads.Op{{Client: 1, Do: verb, Path: "/a", Value: "three"}}
			refused[verb] = refused[verb] || s.Admit(p) != nil
		}
	}
	for _, verb := range []string{"counter.add", "value.set", "config.publish", "ring.turn", "phase.do", "task.do", "meet.fill", "queue.put", "queue.take"} {
		require.True(t, refused[verb], verb)
	}
}
