package isolation_test

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/history/jepsen"
)

// toEDN writes a history as Jepsen does, except that each completion follows its invocation at once. :index has the order.
func toEDN(h *isolation.History) []byte {
	var b bytes.Buffer
	types := map[listappend.Status]string{listappend.Committed: "ok", listappend.Aborted: "fail", listappend.Unknown: "info"}
	for process, t := range h.Txns {
		for i, typ := range []string{"invoke", types[t.Status]} {
			index := []uint64{2 * t.Start, 2*t.End + 1}[i]
			fmt.Fprintf(&b, "{:index %d, :time %d, :type :%s, :process %d, :f :txn, :value [", index, 1000*index, typ, process)
			for _, s := range t.Steps {
				switch {
				case s.Append:
					fmt.Fprintf(&b, "[:append %d %d]", s.Key, s.Value)
				case typ == "ok":
					fmt.Fprintf(&b, "[:r %d %v]", s.Key, s.List)
				default:
					fmt.Fprintf(&b, "[:r %d nil]", s.Key)
				}
			}
			b.WriteString("]}\n")
		}
	}
	return b.Bytes()
}

// BenchmarkCheck reads and checks 100,000 transactions of 10 clients on 20 keys, whose lists grow to 32 values.
func BenchmarkCheck(b *testing.B) {
	text := toEDN(isolation.Generate(isolation.StrictSerializable, 1, 100_000, 10, 20, 32))
	b.SetBytes(int64(len(text)))
	for b.Loop() {
		h, err := jepsen.ReadListAppend(text)
		require.NoError(b, err)
		r, err := isolation.Check(&isolation.History{Txns: h.Txns, Name: h.Name})
		require.NoError(b, err)
		require.Equal(b, isolation.StrictSerializable, r.Strongest())
	}
}
