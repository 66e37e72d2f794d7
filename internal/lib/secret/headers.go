package secret

import (
	"bytes"
	"regexp"
	"strings"
)

var (
	secretHeader = regexp.MustCompile(`(?i)(?:` + passwordWord + `|-key)$`)
	// harmlessHeader matches those with which clients coordinate. A report must show their values.
	harmlessHeader = regexp.MustCompile(`(?i)\b(?:fenc(?:e|ing)|lock|lease|leader|epoch|idempotency|partition|shard|routing|cache|websocket|page|continuation)\b`)
)

// loginsInHeaders reads the header lines of an HTTP/1 request.
func loginsInHeaders(rest []byte) (all []string) {
	for line := range bytes.Lines(rest) {
		name, value, isHeader := strings.Cut(string(firstLine(line)), ":")
		if !isHeader {
			break
		}
		if value = strings.TrimSpace(value); secretHeader.MatchString(name) && !harmlessHeader.MatchString(name) {
			all = append(all, loginsInHeader(name, value)...)
		}
	}
	return all
}

func loginsInHeader(name, value string) (all []string) {
	if strings.EqualFold(name, "cookie") {
		for cookie := range strings.SplitSeq(value, ";") {
			if _, content, _ := strings.Cut(cookie, "="); keyShape.MatchString(content) {
				all = append(all, content)
			}
		}
		return all
	}
	if all = credentialIn(value); all == nil && !readable.MatchString(value) {
		return []string{value}
	}
	return all
}
