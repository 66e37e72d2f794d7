package hunt_test

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// packed returns any text as a line.
func packed(text []byte) string {
	var b bytes.Buffer
	w, _ := zlib.NewWriterLevel(&b, zlib.BestSpeed)
	w.Write(text)
	w.Close()
	return hunt.LinePrefix + base64.RawURLEncoding.EncodeToString(b.Bytes())
}

func TestEncodingAndBlanksDoNotChangeAPlan(t *testing.T) {
	t.Parallel()
	r := sample()
	line, _ := r.Line()
	for _, text := range []string{string(r.JSON()), string(r.Plan.JSON()), line[:40] + "\n  " + line[40:] + "\n"} {
		windows := "\uFEFF\r\n" + strings.ReplaceAll(text, "\n", "\r\n")
		var wide []byte
		for _, u := range utf16.Encode([]rune(windows)) {
			wide = append(wide, byte(u), byte(u>>8))
		}
		for _, file := range [][]byte{[]byte(windows), wide} {
			got, err := hunt.ParseRepro(file)
			require.NoError(t, err)
			require.Equal(t, r.Plan, got.Plan)
		}
	}
	got, err := hunt.LoadRepro(" " + line[:9] + " \u200b" + line[9:] + "\u00a0\n")
	require.NoError(t, err)
	require.Equal(t, r.Plan, got.Plan)
}

func TestAHugePlanIsRefusedBeforeItIsDecoded(t *testing.T) {
	t.Parallel()
	plan := func(ops int) []byte { return []byte(`{"version":1,"ops":[` + strings.Repeat("{},", ops) + "{}]}") }
	_, err := hunt.ParseLine(packed(plan(1_000_000)))
	require.ErrorContains(t, err, "unpacks to more than 2 MiB")
	_, err = hunt.ParseLine(packed(plan(300_000)))
	require.ErrorContains(t, err, "at most 200000 are allowed")
}

func TestTheLargestBuiltInPlanFitsIntoALine(t *testing.T) {
	t.Parallel()
	s := library.Edges()
	s.Clients = 64
	r := &hunt.Repro{Version: hunt.ReproVersion, Plan: s.Draw(1)}
	_, err := hunt.ParseLine(packed(r.Plan.Compact()))
	require.NoError(t, err)
}

// survives requires that whatever was read is valid, and is read again as the same once it is written.
func survives(t *testing.T, r *hunt.Repro, err error) {
	if err != nil {
		return
	}
	require.NoError(t, r.Plan.Validate())
	again, err := hunt.ParseRepro(r.JSON())
	require.NoError(t, err)
	require.Equal(t, string(r.JSON()), string(again.JSON()))
}

func FuzzPlan(f *testing.F) {
	f.Add(sample().JSON())
	for _, s := range []*scenarios.Scenario{scenarios.Wire(), library.ServersCore(), library.Deposed()} {
		p := s.Draw(3)
		p.Faults, p.Ops = p.Faults[:min(len(p.Faults), 3)], p.Ops[:2]
		f.Add(p.Compact())
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		r, err := hunt.ParseRepro(file)
		survives(t, r, err)
	})
}

// The text is tried both as a line and as the content of one, since few mutations of a line keep its checksum.
func FuzzLine(f *testing.F) {
	line, _ := sample().Line()
	f.Add(line)
	f.Add(string(sample().Plan.Compact()))
	f.Fuzz(func(t *testing.T, text string) {
		if !hunt.IsLine(text) {
			text = packed([]byte(text))
		}
		r, err := hunt.ParseLine(text)
		survives(t, r, err)
	})
}
