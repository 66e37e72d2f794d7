package secret

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"strconv"
	"strings"
)

// encodings returns the forms in which a text is recognized. Some may be equal.
func encodings(text string) []string {
	inJSON, _ := json.Marshal(text) // a string always can be
	unquoted := func(s string) string { return s[1 : len(s)-1] }
	inHex, inQuery := hex.EncodeToString([]byte(text)), url.QueryEscape(text)
	all := []string{
		text, unquoted(string(inJSON)), unquoted(strconv.Quote(text)), unquoted(strconv.QuoteToASCII(text)),
		inQuery, strings.ReplaceAll(inQuery, "+", "%20"), url.PathEscape(text), inHex, strings.ToUpper(inHex),
	}
	for offset := range 3 {
		all = append(all, inBase64(base64.RawStdEncoding, text, offset), inBase64(base64.RawURLEncoding, text, offset))
	}
	return all
}

// inBase64 returns the characters that depend on the text alone when it follows so many other bytes, as in "user:password".
func inBase64(e *base64.Encoding, text string, offset int) string {
	encoded := e.EncodeToString(append(make([]byte, offset), text...))
	firstBit, endBit := 8*offset, 8*(offset+len(text))
	return encoded[(firstBit+5)/6 : endBit/6]
}
