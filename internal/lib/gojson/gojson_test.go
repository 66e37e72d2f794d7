package gojson

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestEveryFieldIsStored(t *testing.T) {
	type entry struct{ n int8 }
	type request struct {
		time.Time
		Hidden bool `json:"-"`
		byKey  map[string]entry
		list   []*entry
		pair   [2]entry
		raw    []byte
	}
	want := request{time.Unix(0, 0).UTC(), true, map[string]entry{"k": {1}}, []*entry{{2}, nil}, [2]entry{{3}}, []byte{0xff}}
	text, err := Encode(want)
	require.NoError(t, err)
	require.Contains(t, text, `"Hidden":true,"byKey":{"k":{"n":1}}`)
	got, err := Decode[request](text)
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestWhatWouldBeLostIsRefused(t *testing.T) {
	type list struct{ Next *list }
	require.ErrorContains(t, Check[list](), "contains itself")
	require.ErrorContains(t, Check[struct{ Err error }](), "because of error")
	_, err := Encode("\xff")
	require.ErrorContains(t, err, "not UTF-8")
	_, err = Decode[struct{ Key int }](`{"Name":1}`)
	require.ErrorContains(t, err, "is no value of type")
}
