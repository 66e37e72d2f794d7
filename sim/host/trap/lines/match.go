package lines

import "strings"

// Paths translates between the paths that a program prints and those that the user knows.
type Paths interface {
	RealText(simulated string) string
	SimulatedText(real string) string
}

// MatchRealPaths makes patterns also match a line as reports show it, which is where users copy it from.
func (r *Reader) MatchRealPaths(p Paths) { r.paths = p }

// applyPattern returns the declaration that a line stands for. Only a pattern with a slash sees real paths: one such as
// "panic" must not match because of the name of the user's directory.
func (r *Reader) applyPattern(p Pattern, text string) (declaration string, matches bool) {
	declaration, matches = p.apply(text)
	if matches || r.paths == nil || !strings.Contains(p.match.String(), "/") {
		return declaration, matches
	}
	shown := r.paths.RealText(text)
	if shown == text {
		return "", false
	}
	declaration, matches = p.apply(shown)
	return r.paths.SimulatedText(declaration), matches // it may become part of a signature
}

func (p Pattern) apply(text string) (declaration string, matches bool) {
	groups := p.match.FindStringSubmatchIndex(text)
	if groups == nil {
		return "", false
	}
	return string(p.match.ExpandString(nil, p.declare, text, groups)), true
}
