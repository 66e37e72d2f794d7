package hunt

import (
	"bytes"
	"compress/zlib"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode"
)

// LinePrefix is how a plan in one line begins: such a line survives a log, and a chat.
const LinePrefix = "zb1:"

// LineLimit is how long a line may be. A longer plan is a file.
const LineLimit = 1000

// What plans have in common needs no room in a line. It is part of the format: whoever changes this file makes all
// lines unreadable that there are, so a new one needs a new prefix.
//
//go:embed line1.dict
var dictionary []byte

// IsLine reports whether a text is a plan in one line, with or without blanks before it.
func IsLine(text string) bool {
	return strings.HasPrefix(strings.TrimLeftFunc(text, isBlank), LinePrefix)
}

// isBlank includes the invisible characters that chats and editors insert.
func isBlank(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) }

// Line returns the plan, whose it is and what it shows in one line; long says that it is more than a log should have.
func (r *Repro) Line() (line string, long bool) {
	short := Repro{Version: r.Version, Package: r.Package, Tags: r.Tags, Rule: r.Rule, Class: r.Class, Signature: r.Signature, Fired: r.Fired, Reached: r.Reached, Plan: r.Plan}
	short.Settings = r.Settings
	if r.Tier != "exact" { // a run without guests is the same with every engine and Go release
		short.Engine, short.Go = r.Engine, r.Go
	}
	b, err := json.Marshal(short)
	if err != nil {
		panic("campaign: a plan cannot be encoded: " + err.Error())
	}
	var packed bytes.Buffer
	w, err := zlib.NewWriterLevelDict(&packed, zlib.BestCompression, dictionary)
	if err == nil {
		_, err = w.Write(b)
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		panic("campaign: a plan cannot be packed: " + err.Error())
	}
	line = LinePrefix + base64.RawURLEncoding.EncodeToString(packed.Bytes())
	if c := r.Plan.Checkout; len(line) > LineLimit && c != nil && len(c.Files) > 0 {
		shorter := *r
		shorter.Plan = withoutFileTimes(*r.Plan)
		return shorter.Line()
	}
	return line, len(line) > LineLimit
}

// maxUnpacked admits the largest plan that a built-in scenario can draw: 1.3 MB, with 64 clients.
const maxUnpacked = 2 << 20

// ParseLine reads what Line has written. Its checksum tells a line that was cut or copied wrongly. Blanks and
// line breaks are ignored.
func ParseLine(line string) (*Repro, error) {
	line = strings.Join(strings.FieldsFunc(line, isBlank), "")
	packed, err := base64.RawURLEncoding.DecodeString(strings.TrimPrefix(line, LinePrefix))
	if err != nil {
		return nil, fmt.Errorf("%s...: this is not a complete zb1: line: %w", LinePrefix, err)
	}
	var b []byte
	r, err := zlib.NewReaderDict(bytes.NewReader(packed), dictionary)
	if err == nil {
		b, err = io.ReadAll(io.LimitReader(r, maxUnpacked+1))
	}
	switch {
	case errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF):
		return nil, fmt.Errorf("%s...: the line is truncated", LinePrefix)
	case err != nil:
		return nil, fmt.Errorf("%s...: the line is corrupt: %w", LinePrefix, err)
	case len(b) > maxUnpacked:
		return nil, fmt.Errorf("%s...: it unpacks to more than %d MiB; pass a plan of this size as a file", LinePrefix, maxUnpacked>>20)
	}
	repro, err := parseRepro(b)
	if err != nil {
		return nil, fmt.Errorf("%s...: %w", LinePrefix, err)
	}
	return repro, nil
}
