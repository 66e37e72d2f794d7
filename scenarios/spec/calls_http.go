package spec

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/workloads/calls"
)

// httpCall is the long form of an entry under http.
type httpCall struct {
	Method  string             `json:"method,omitempty"`
	URL     string             `json:"url"`
	Headers map[string]literal `json:"headers,omitempty"`
	Body    requestBody        `json:"body,omitempty"`

	Result   string   `json:"result,omitempty"`
	Encoding string   `json:"encoding,omitempty"`
	Offsets  literal  `json:"offsets,omitempty"`
	Absent   statuses `json:"absent,omitzero"`
	Failed   statuses `json:"failed,omitzero"`
	Success  statuses `json:"success,omitzero"`
	Unknown  statuses `json:"unknown,omitzero"`
	Matched  string   `json:"matched,omitempty"`
	Error    string   `json:"error,omitempty"`
}

// requestBody is a text. A map or a list stands for its JSON.
type requestBody string

func (r *requestBody) UnmarshalJSON(b []byte) error {
	if json.Unmarshal(b, (*string)(r)) == nil {
		return nil
	}
	var compact bytes.Buffer
	err := json.Compact(&compact, b)
	*r = requestBody(compact.String())
	return err
}

// statuses is one status of HTTP or several, among which may be the word missing.
type statuses struct {
	codes   []int
	missing bool
}

func (s *statuses) UnmarshalJSON(b []byte) error {
	var list []literal
	if json.Unmarshal(b, &list) != nil {
		list = make([]literal, 1)
		if json.Unmarshal(b, &list[0]) != nil {
			return errors.New("it must be a status, or a list of them")
		}
	}
	for _, entry := range list {
		for _, word := range strings.Fields(strings.ReplaceAll(string(entry), ",", " ")) {
			switch code, err := strconv.Atoi(strings.TrimSuffix(word, ".0")); {
			case word == "missing":
				s.missing = true
			case err != nil || code < 200 || code > 599:
				return fmt.Errorf("%q is not a status from 200 to 599", word)
			default:
				s.codes = append(s.codes, code)
			}
		}
	}
	return nil
}

// requestLine matches the short form of a call: [METHOD] URL [BODY].
var requestLine = regexp.MustCompile(`(?s)^\s*(?:([A-Za-z]+)\s+)?(\w+://\S+)\s*(.*?)\s*$`)

func readHTTPCall(entry json.RawMessage) (c httpCall, field string, err error) {
	if entry[0] == '{' {
		decoder := jsonplace.Decoder{Unknown: unknownKeyOfCall}
		err = decoder.Decode(entry, &c)
		if placed := new(jsonplace.Error); errors.As(err, &placed) {
			return c, placed.Path, placed.Err
		}
		if m := requestLine.FindStringSubmatch(c.URL); m != nil && m[1] != "" {
			return c, "url", fmt.Errorf("it must be the URL alone; write method: %s beside it", m[1])
		}
		return c, "", err
	}
	var line string
	_ = json.Unmarshal(entry, &line) // anything else does not match
	m := requestLine.FindStringSubmatch(line)
	switch {
	case m == nil || m[1] == "curl" || m[1] == "wget":
		return c, "", errors.New("it must be a line such as PUT http://$HOST:8080/items/$VALUE, or a map with a url")
	case m[3] != "" && (m[1] == "" || strings.EqualFold(m[1], "GET")) || strings.HasPrefix(m[3], "HTTP/1"):
		return c, "", fmt.Errorf("%.30q would be its body; leave it out, or write a map with a url and a body", m[3])
	}
	return httpCall{Method: m[1], URL: m[2], Body: requestBody(m[3])}, "", nil
}

// unknownKeyOfCall is unknownKey without the advice on Compose, which has a user and a version too.
func unknownKeyOfCall(key string) (ignore bool, advice string) {
	if composeKeys[key] != "" {
		return false, ""
	}
	return unknownKey(key)
}

func (w *readyWorkload) addHTTPCall(name string) (field string, err error) {
	c, field, err := readHTTPCall(w.HTTP[name])
	switch {
	case err != nil:
		return field, err
	case c.Encoding != "" && !strings.EqualFold(c.Encoding, "base64"):
		return "encoding", fmt.Errorf("only base64 is built in; %q needs a driver", c.Encoding)
	case c.Failed.missing:
		return "failed", errors.New("it takes only statuses; name the field that shows a match under matched")
	case c.Success.missing:
		return "success", errors.New("it takes only statuses")
	case c.Unknown.missing:
		return "unknown", errors.New("it takes only statuses")
	}
	h := calls.HTTP{
		Method: strings.TrimSpace(c.Method), URL: c.URL, Headers: map[string]string{}, Body: string(c.Body),
		Result: c.Result, Base64: c.Encoding != "", Offsets: string(c.Offsets), Matched: c.Matched, Error: c.Error,
		Absent: c.Absent.codes, AbsentIfMissing: c.Absent.missing, Failed: c.Failed.codes,
		Success: c.Success.codes, Unknown: c.Unknown.codes,
	}
	for key, value := range c.Headers {
		h.Headers[key] = string(value)
	}
	field, err = w.builtIn.AddHTTP(name, h)
	if w.HTTP[name][0] != '{' { // a line has no fields
		field = ""
	}
	return field, err
}

func httpSchema() object {
	status := object{"type": []string{"integer", "string", "array"}}
	call := object{"type": []string{"string", "object"}, "required": []string{"url"}}
	call["additionalProperties"], call["patternProperties"] = false, extensions()
	call["properties"] = object{
		"method":   described("the default is GET for a read without a body, and otherwise POST", text()),
		"url":      described("such as http://$HOST:8080/items/$VALUE", text()),
		"headers":  described("by their names", object{"type": "object", "additionalProperties": literalSchema()}),
		"body":     described("a text, or a map or a list that is sent as JSON", object{}),
		"result":   described("the path of the result in a JSON reply, such as items[].value", text()),
		"encoding": described("of the values in the result", oneOf([]string{"base64"})),
		"offsets":  described("of a log's values: their path, or the offset of the first", literalSchema()),
		"absent":   described("the statuses that mean no value, or missing for a reply that lacks the result", status),
		"failed":   described("the statuses that prove that the call had no effect", status),
		"success":  described("further statuses that acknowledge the call, such as 202 or 303", status),
		"unknown":  described("the statuses after which the call may or may not take effect", status),
		"matched":  described("the path of the field that says whether a cas has matched", text()),
		"error":    described("the path of a field that reports an error although the status is 2xx", text()),
	}
	return object{"type": "object", "additionalProperties": call, "patternProperties": extensions()}
}
