package protocol

import (
	"bufio"
	"bytes"
	"io"
	"net/http"
	"regexp"
)

var httpMethod = regexp.MustCompile(`^[A-Z]{3,12} `)

// httpReader knows how much net/http has consumed.
type httpReader struct {
	*bufio.Reader
	source *bytes.Reader
}

func newHTTPReader(b []byte) httpReader {
	source := bytes.NewReader(b)
	return httpReader{bufio.NewReader(source), source}
}

func (r httpReader) offset() int { return int(r.source.Size()) - r.source.Len() - r.Buffered() }

// decodeHTTP shows the method, the target, the status and the bodies. Headers are noise, and may have credentials.
func decodeHTTP(requests, replies []byte) (all []exchange) {
	if !httpMethod.Match(requests) {
		return nil
	}
	in, out := newHTTPReader(requests), newHTTPReader(replies)
	for {
		q, err := http.ReadRequest(in.Reader)
		if err != nil || q.ProtoMajor != 1 {
			return all
		}
		x := exchange{request: q.Method + " " + q.RequestURI + " " + httpBody(q.Body)}
		x.requestEnd, x.Effect, x.Objects = in.offset(), Writes, []Object{{Name: q.URL.Path}}
		if q.Method == http.MethodGet || q.Method == http.MethodHead || q.Method == http.MethodOptions {
			x.Effect = Reads
		}
		upgraded := x.readHTTPReply(out, q)
		if all = append(all, x); upgraded {
			return all
		}
	}
}

// readHTTPReply reports whether another protocol follows.
func (x *exchange) readHTTPReply(out httpReader, q *http.Request) (upgraded bool) {
	for {
		r, err := http.ReadResponse(out.Reader, q)
		if err != nil {
			return false
		}
		upgraded = r.StatusCode == http.StatusSwitchingProtocols || q.Method == http.MethodConnect && r.StatusCode == http.StatusOK
		if r.StatusCode < http.StatusOK && !upgraded {
			continue
		}
		x.reply = r.Status
		if !upgraded {
			x.reply += " " + httpBody(r.Body)
		}
		x.replyEnd, x.Failed = out.offset(), r.StatusCode >= http.StatusInternalServerError
		x.Answer = httpAnswer(r.StatusCode)
		return upgraded
	}
}

// httpAnswer accepts 302 and 303, with which applications answer a form that they have processed.
func httpAnswer(status int) Answer {
	switch status {
	case http.StatusConflict, http.StatusPreconditionFailed:
		return Conflict
	case http.StatusMovedPermanently, http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		return Refused
	}
	if status >= http.StatusBadRequest {
		return Refused
	}
	return Accepted
}

func httpBody(body io.Reader) string {
	b, err := io.ReadAll(body)
	if err != nil {
		return value(b) + " (incomplete)"
	}
	return value(b)
}
