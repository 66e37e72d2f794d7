package secret

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
)

// keyPrefixes begin the keys that widely used services issue.
var keyPrefixes = []string{
	"sk_live_", "sk_test_", "rk_live_", "rk_test_", "whsec_", // Stripe
	"ghp_", "gho_", "ghs_", "ghu_", "github_pat_", "glpat-", // GitHub and GitLab
	"xoxb-", "xoxp-", "xapp-", // Slack
	"AKIA", "AIza", // Amazon and Google
	"sk-ant-", "sk-proj-", "hvs.", // Anthropic, OpenAI and Vault
}

// webTokenPrefix is the start of a JSON object in base64.
const webTokenPrefix = "eyJ"

// shapes match the secrets that need no name: issued keys, JSON Web Tokens, and the parts of URLs that grant access.
var shapes = patterns(
	`\b((?:`+strings.ReplaceAll(strings.Join(keyPrefixes, "|"), ".", `\.`)+`)[\w-]{8,})`,
	`\b(`+webTokenPrefix+`[\w-]{8,}\.[\w-]{8,}\.[\w-]{8,})`,
	`https?://([\w-]*\d[\w-]*)@`, // a key in place of a user, as in Sentry's DSN
	`https?://(?:hooks\.[^\s/"']+|[^\s"']+?/webhook(?:s|b2)?)/(?:[^\s"'?]*/)?([\w-]*\d[\w-]*)`,
)

// shapeHints has a part of everything that shapes match.
var shapeHints = slices.Concat(keyPrefixes, []string{webTokenPrefix, "@", "hook"})

// shapedIn returns the secrets in a text that their shape gives away.
func shapedIn(text string) []string {
	if !slices.ContainsFunc(shapeHints, func(hint string) bool { return strings.Contains(text, hint) }) {
		return nil
	}
	const shortestKey = 8
	return slices.DeleteFunc(literalsIn(text, shapes()), func(key string) bool { return len(key) < shortestKey })
}

// keysInStream returns the issued keys in what a client has sent. One letter before a key can be its length, but two make it the
// end of a word, as in "task_test_0000000001".
func keysInStream(stream []byte) (all []string) {
	for _, prefix := range append([]string{webTokenPrefix}, keyPrefixes...) {
		for before, rest, found := bytes.Cut(stream, []byte(prefix)); found; before, rest, found = bytes.Cut(rest, []byte(prefix)) {
			if n := len(before); n < 2 || !isAlphanumeric(before[n-1]) || !isAlphanumeric(before[n-2]) {
				all = append(all, shapedIn(prefix+string(firstLine(rest)))...)
			}
		}
	}
	return all
}

var (
	// readable matches numbers, addresses and switches.
	readable = regexp.MustCompile(`^(?:[+-]?[\d.:,_]+|(?i:true|false|yes|off|none|null|nil|enabled|disabled))$`)
	// pathShape matches the paths of files and znodes, and lists of them.
	pathShape = regexp.MustCompile(`^[.~]{0,2}/[\w./:@-]*$`)
	// keyShape matches a word that is too long, and too mixed, to be a name.
	keyShape = regexp.MustCompile(`(?:[A-Za-z]+\d+){3}|[A-Za-z\d]{24}`)
)

// isPath reports whether a whole value names a file or a znode.
func isPath(text string) bool {
	_, err := os.Stat(text)
	return err == nil || namesFile(text) || pathShape.MatchString(text) && !keyShape.MatchString(text)
}
