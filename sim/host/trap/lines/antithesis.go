package lines

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// SDKStream reads what is written to one open file in the format of Antithesis's SDKs: a sequence of JSON objects. They
// need not be one to a line, because scripts also write them with jq or printf.
type SDKStream struct{ pending []byte }

// maxSDKRecord bounds an object that never ends.
const maxSDKRecord = 2 << 20

// sdkRecord has the fields that matter here. Guidance, version records and custom events have none of them.
type sdkRecord struct {
	Assert *sdkAssertion `json:"antithesis_assert"`
	Setup  *struct {
		Status string `json:"status"`
	} `json:"antithesis_setup"`
}

type sdkAssertion struct {
	Type      string          `json:"assert_type"`
	ID        string          `json:"id"`
	Message   string          `json:"message"`
	Hit       *bool           `json:"hit"` // false in an entry of the catalog
	MustHit   bool            `json:"must_hit"`
	Condition *bool           `json:"condition"`
	Details   json.RawMessage `json:"details"`
	Location  sdkLocation     `json:"location"`
}

type sdkLocation struct {
	File string      `json:"file"`
	Line json.Number `json:"begin_line"`
}

// Write takes the next bytes, and returns the meaning of each object that they complete.
func (s *SDKStream) Write(r *Reader, b []byte) (all []Line) {
	defer r.tally.trackIncomplete(s)
	s.pending = append(s.pending, b...)
	for {
		s.pending = bytes.TrimLeft(s.pending, " \t\r\n")
		if len(s.pending) == 0 {
			return all
		}
		object, length, err := r.nextObject(s.pending)
		if err == nil {
			s.pending, all = s.pending[length:], append(all, r.readSDK(object))
			continue
		}
		first, rest, complete := bytes.Cut(s.pending, []byte("\n"))
		if (errors.Is(err, io.ErrUnexpectedEOF) || !complete) && len(s.pending) < maxSDKRecord {
			return all
		}
		r.tally.ignoreAssertion(string(first), "the output of an Antithesis SDK must be JSON: "+err.Error())
		s.pending = rest
	}
}

// nextObject returns the first record of a text, and its length there. The error is io.ErrUnexpectedEOF if more must follow.
func (r *Reader) nextObject(text []byte) (object json.RawMessage, length int, err error) {
	d := json.NewDecoder(bytes.NewReader(text))
	err = d.Decode(&object)
	if err == nil || r.strictSDK || errors.Is(err, io.ErrUnexpectedEOF) {
		return object, int(d.InputOffset()), err
	}
	switch repaired, n, incomplete := repairJSON(text); {
	case incomplete:
		return nil, 0, io.ErrUnexpectedEOF
	case repaired != nil:
		return repaired, n, nil
	}
	return nil, 0, err
}

func (r *Reader) readSDK(object []byte) (line Line) {
	typed := object
	if !r.strictSDK {
		typed = repairAssertion(object)
	}
	var x sdkRecord
	err := json.Unmarshal(typed, &x)
	if err == nil && x.Assert != nil {
		var a assertion
		if a, err = x.Assert.convert(); err == nil {
			r.assert(a, &line)
		}
	}
	if err != nil {
		r.tally.ignoreAssertion(string(object), "it is not in the format of Antithesis's SDKs: "+err.Error())
	} else if x.Setup != nil && x.Setup.Status == "complete" {
		line.Requests = append(line.Requests, record.Fact{Kind: history.SetupCompleted})
	}
	return line
}

func (x *sdkAssertion) convert() (assertion, error) {
	a := assertion{evaluated: x.Hit != nil && *x.Hit, holds: x.Condition != nil && *x.Condition, optional: !x.MustHit}
	switch a.name = cmp.Or(x.Message, x.ID); {
	case a.name == "" || x.Hit == nil:
		return a, errors.New("message or hit is missing")
	case x.Type == "reachability" && x.MustHit:
		a.kind, a.holds = outcome.Reachable, true
	case x.Type == "reachability":
		a.kind, a.holds = outcome.Unreachable, false
	case x.Type != "always" && x.Type != "sometimes":
		return a, fmt.Errorf("the assert_type %.40q is not always, sometimes or reachability", x.Type)
	case a.evaluated && x.Condition == nil:
		return a, errors.New("condition is missing")
	default:
		a.kind = outcome.AssertionKind(x.Type)
	}
	var details bytes.Buffer
	if json.Compact(&details, x.Details) == nil && details.String() != "null" && details.String() != "{}" {
		a.details = details.String()
	}
	if x.Location.File != "" {
		a.place = shorten(path.Base(x.Location.File)+":"+cmp.Or(x.Location.Line.String(), "0"), maxName)
	}
	return a, nil
}
