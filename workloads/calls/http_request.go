package calls

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// HTTP is a call as a file gives it.
type HTTP struct {
	Method, URL, Body string
	Headers           map[string]string

	// These are paths in the body of the reply. Offsets may instead be the offset of the first value.
	Result, Offsets, Matched, Error string
	Base64                          bool  // the result is encoded
	Absent, Failed                  []int // statuses
	Success, Unknown                []int // more statuses
	AbsentIfMissing                 bool  // a body that lacks the result has no value
}

// httpCall implements definition.
type httpCall struct {
	method     string
	url, body  template
	escapeBody escaper
	headers    []header
	closes     bool // it asks the server to close the connection
	reading
}

type header struct {
	name  string
	value template
}

// AddHTTP adds a call. With an error it returns the field of the file that is wrong, or "" for the whole call.
func (s *Set) AddHTTP(name string, h HTTP) (field string, err error) {
	c := &httpCall{method: strings.ToUpper(h.Method)}
	switch {
	case h.Method == "" && name == workload.Read && h.Body == "":
		c.method = "GET"
	case h.Method == "":
		c.method = "POST"
	case !token.MatchString(c.method) || c.method == "CONNECT" || c.method == "HEAD":
		return "method", fmt.Errorf("%q is not a method such as GET, PUT or POST", h.Method)
	}
	if err := c.setURL(s, strings.TrimSpace(h.URL)); err != nil {
		return "url", err
	}
	for _, key := range sorting.Keys(h.Headers) {
		if err := c.addHeader(s, key, strings.TrimSpace(h.Headers[key])); err != nil {
			return "headers." + key, err
		}
	}
	if err := c.setBody(s, h.Body); err != nil {
		return "body", err
	}
	if field, err := c.reading.set(s, name, h); err != nil {
		return field, err
	}
	return "", s.add(name, c)
}

func (c *httpCall) setURL(s *Set, text string) (err error) {
	if !strings.Contains(text, "://") {
		return errors.New("it needs a whole URL, such as http://$HOST:8080/items")
	}
	c.url, err = s.parse(text)
	if err != nil {
		return err
	}
	u, err := c.target(s.sample())
	if err != nil {
		return fmt.Errorf("it is not a URL: %w", errors.Unwrap(err))
	}
	if strings.Contains(text, "#") {
		return errors.New("no server gets the part of a URL after #; write %23 for that character")
	}
	to, err := endpointOf(u)
	return cmp.Or(err, to.checkRemote())
}

func (c *httpCall) target(v variables) (*url.URL, error) {
	return url.Parse(encodeIllegal(c.url.expand(v, inURL)))
}

// encodeIllegal encodes the bytes that no URL may have, such as the blanks of a query that is written out.
func encodeIllegal(text string) string {
	var b strings.Builder
	for _, c := range []byte(text) {
		if c <= ' ' || c > '~' || strings.IndexByte("\"<>\\^`{|}", c) >= 0 {
			fmt.Fprintf(&b, "%%%02X", c)
		} else {
			b.WriteByte(c)
		}
	}
	return b.String()
}

func endpointOf(u *url.URL) (endpoint, error) {
	switch {
	case u.Scheme == "https":
		return endpoint{}, errors.New("built-in calls have no TLS; for https write a driver, or commands")
	case u.Scheme != "http":
		return endpoint{}, fmt.Errorf("only http:// URLs are built in; for %s write a driver, or commands", u.Scheme)
	case u.Hostname() == "":
		return endpoint{}, errors.New("the URL has no host")
	}
	return newEndpoint(u.Hostname(), cmp.Or(u.Port(), "80"))
}

var token = regexp.MustCompile("^[\\w!#%&'*+.^`|~-]+$")

func (c *httpCall) addHeader(s *Set, name, text string) error {
	value, err := s.parse(text)
	sample := value.expand(s.sample(), verbatim)
	switch lower := strings.ToLower(name); {
	case err != nil:
		return err
	case !token.MatchString(name):
		return fmt.Errorf("%q is not the name of a header", name)
	case strings.ContainsFunc(sample, func(r rune) bool { return unicode.IsControl(r) && r != '\t' }):
		return errors.New("its value has a line break or another control character")
	case lower == "content-length" || lower == "transfer-encoding":
		return errors.New("leave it out: zoobreak sets the length of the body")
	case lower == "accept-encoding" && sample != "identity":
		return errors.New("leave it out: compressed replies need a driver")
	case lower == "connection":
		c.closes = strings.EqualFold(sample, "close")
	}
	c.headers = append(c.headers, header{name, value})
	return nil
}

// header returns the value of a header, or nil.
func (c *httpCall) header(name string) template {
	for _, h := range c.headers {
		if strings.EqualFold(h.name, name) {
			return h.value
		}
	}
	return nil
}

const jsonType, formType = "application/json", "application/x-www-form-urlencoded"

var (
	looksLikeJSON = regexp.MustCompile(`^\s*[\[{"]`)
	looksLikeForm = regexp.MustCompile(`^[\w.$\[\]{}-]+=`)
)

func contentTypeOf(body string) string {
	switch {
	case looksLikeJSON.MatchString(body):
		return jsonType
	case looksLikeForm.MatchString(body):
		return formType
	}
	return "text/plain"
}

// setBody follows the headers, because the type of the content decides how values are escaped.
func (c *httpCall) setBody(s *Set, text string) (err error) {
	if text == "" {
		return nil
	}
	if c.header("Content-Type") == nil {
		c.headers = append(c.headers, header{"Content-Type", template{{text: contentTypeOf(text)}}})
	}
	contentType := strings.ToLower(c.header("Content-Type").expand(s.sample(), verbatim))
	switch {
	case strings.Contains(contentType, "json"):
		c.escapeBody = inJSON
	case strings.HasPrefix(contentType, formType):
		c.escapeBody = inURL
		text = strings.TrimSpace(text) // the line break that ends a block of YAML would join the last value
	default:
		c.escapeBody = verbatim
	}
	c.body, err = s.parse(text)
	if err == nil && contentType == jsonType && !json.Valid([]byte(c.body.expand(s.sample(), inJSON))) {
		return errors.New("it is not valid JSON; for another format, set the header Content-Type")
	}
	return err
}

func (c *httpCall) templates() []template {
	all := slices.Concat([]template{c.url, c.body}, c.result.steps)
	for _, h := range c.headers {
		all = append(all, h.value)
	}
	return all
}

var userInURL = regexp.MustCompile(`://[^/?]*@`)

func (c *httpCall) describe(v variables) string {
	target := userInURL.ReplaceAllLiteralString(c.url.expand(v, inURL), "://")
	return strings.Join(strings.Fields(c.method+" "+target+" "+c.body.expand(v, c.escapeBody)), " ")
}

// encode returns the request for a URL, which may be that of a redirect. It does not use net/http, because the bytes are a part
// of the run and must not depend on the release of Go.
func (c *httpCall) encode(u *url.URL, v variables, lax bool) []byte {
	b := fmt.Appendf(nil, "%s %s HTTP/1.1\r\n", c.method, u.RequestURI())
	byDefault := func(name, value string) {
		if c.header(name) == nil {
			b = fmt.Appendf(b, "%s: %s\r\n", name, value)
		}
	}
	byDefault("Host", u.Host)
	byDefault("User-Agent", "zoobreak")
	byDefault("Accept", "*/*")
	if !lax { // without it, a server may choose any compression
		byDefault("Accept-Encoding", "identity")
	}
	if u.User != nil {
		password, _ := u.User.Password()
		byDefault("Authorization", "Basic "+toBase64(u.User.Username()+":"+password))
	}
	for _, h := range c.headers {
		b = fmt.Appendf(b, "%s: %s\r\n", h.name, h.value.expand(v, verbatim))
	}
	body := c.body.expand(v, c.escapeBody)
	if body != "" || c.method != "GET" {
		b = fmt.Appendf(b, "Content-Length: %d\r\n", len(body))
	}
	return append(append(b, "\r\n"...), body...)
}
