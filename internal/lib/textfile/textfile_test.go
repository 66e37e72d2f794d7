package textfile

import (
	"encoding/binary"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
)

func wide(text string, width int, order binary.AppendByteOrder) string {
	var b []byte
	for _, r := range text {
		if width == 4 {
			b = order.AppendUint32(b, uint32(r))
			continue
		}
		for _, u := range utf16.AppendRune(nil, r) {
			b = order.AppendUint16(b, u)
		}
	}
	return string(b)
}

func TestEveryEncodingGivesTheCleanText(t *testing.T) {
	t.Parallel()
	const clean = "a=é\n\nb=𝄞\n"
	for _, end := range []string{"\n", "\r\n", "\r"} {
		text := strings.ReplaceAll(clean, "\n", end)
		for _, file := range []string{text, bom + text, wide(bom+text, 2, binary.LittleEndian), wide(bom+text, 2, binary.BigEndian)} {
			got, err := Decode([]byte(file + file))
			require.NoError(t, err)
			require.Equal(t, clean+clean, string(got), "%q", file)
		}
	}
}

func TestOtherWideEncodingsAreRefused(t *testing.T) {
	t.Parallel()
	for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
		for _, file := range []string{wide("{}", 2, order), wide("{}", 4, order), wide(bom+"{}", 4, order)} {
			_, err := Decode([]byte(file))
			require.ErrorContains(t, err, "like UTF-32 or UTF-16 without a byte-order mark; save it as UTF-8", "%q", file)
		}
	}
}

func TestOtherBytesPassThrough(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"", "a", "caf\xe9\n", "\xef\xbb", "stored as \uFFFD", "a line cut by a crash\x00\x00"} {
		got, err := Decode([]byte(file))
		require.NoError(t, err)
		require.Equal(t, file, string(got))
	}
}

func TestDamagedWideTextIsRefused(t *testing.T) {
	t.Parallel()
	for _, damage := range []string{"c", "\x00\xd8c\x00", "\x00\xdc"} {
		_, err := Decode([]byte(wide(bom+"a\r\nb", 2, binary.LittleEndian) + damage))
		require.EqualError(t, err, "line 2: the file is UTF-16 and has a damaged character; save it as UTF-8")
	}
}

func TestLinesKeepTheirNumbers(t *testing.T) {
	t.Parallel()
	got := map[int]string{}
	for n, line := range Lines([]byte("\n a \n\t\nb")) {
		got[n] = string(line)
	}
	require.Equal(t, map[int]string{2: "a", 4: "b"}, got)
}
