package wordline

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAnyBytesSurviveALine(t *testing.T) {
	words := []string{"", "a b", "%", "1+1", "größe\r\n", "\x00\xff", ""}
	line := Join(words...)
	require.Equal(t, "% a%20b %25 1+1 gr%C3%B6%C3%9Fe%0D%0A %00%FF %", line)
	back, err := Split(line)
	require.NoError(t, err)
	require.Equal(t, words, back)

	_, err = Split("ok 100%")
	require.EqualError(t, err, "word 2 has a % without two hexadecimal digits")
}

func TestFrames(t *testing.T) {
	stack, err := Frames([]string{"a.B.c", "B.java", "7", "later"})
	require.NoError(t, err)
	require.Equal(t, []recorded.Line{{Function: "a.B.c", File: "B.java", Number: 7}}, stack)

	_, err = Frames([]string{"does", "not", "hold"})
	require.ErrorContains(t, err, "no number")
}
