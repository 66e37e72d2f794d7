package logline

import (
	"regexp"
	"strings"
)

var (
	// jsonLevel matches the level of a JSON line, wherever it is. Quotes within a message are escaped, so they do not match.
	jsonLevel = regexp.MustCompile(`[{,] ?"(?:level|levelname|log\.level|lvl|severity|@l)": ?"([A-Za-z]+)"`)
	// threadName matches a name of several parts in brackets, which logback and log4j put before the level.
	threadName = regexp.MustCompile(`\[[A-Za-z][^\[\]]*[-.#][^\[\]]*\] +(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b`)
	// rareLevel matches the levels of java.util.logging and zap that are ordinary words elsewhere.
	rareLevel = regexp.MustCompile(`^(?:[\d:.,/TZ -]+ )?\[?(FINE|FINER|FINEST|CONFIG) *[:\]]|^\S+\t(DPANIC)\t`)
)

// findField returns a level that its place in the line makes certain, and where its field ends, or 0 without one. The first
// word like a level may be part of a message, or of the name of a thread.
func findField(line string) (_ Level, end int) {
	if strings.HasPrefix(line, "{") {
		m := jsonLevel.FindStringSubmatchIndex(line)
		if m == nil {
			return Routine, 0
		}
		if level, known := levelNames[strings.ToLower(line[m[2]:m[3]])]; known {
			return level, m[1]
		}
		return Routine, 0
	}
	if open := strings.IndexByte(line[:min(len(line), headBytes)], '['); open >= 0 {
		m := threadName.FindStringIndex(line[open:min(len(line), open+2*headBytes)])
		if _, before := findLevel(line[:open]); m != nil && m[0] == 0 && before == 0 {
			end = open + m[1]
			return levelNames[strings.ToLower(line[strings.LastIndexByte(line[:end], ' ')+1:end])], end
		}
	}
	if !strings.Contains(line, "FINE") && !strings.Contains(line, "CONFIG") && !strings.Contains(line, "DPANIC") {
		return Routine, 0
	}
	switch m := rareLevel.FindStringSubmatchIndex(line); {
	case m == nil:
		return Routine, 0
	case m[4] >= 0:
		return Fatal, m[1]
	default:
		return Routine, m[1]
	}
}
