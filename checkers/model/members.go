package model

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// member is one line of a configuration.
type member struct {
	host          string
	ports         [2]string
	role          string
	client        string // host:port, or nothing
	secure        string // the same for TLS
	group, weight int    // of a voter in hierarchical quorums
}

var memberLine = regexp.MustCompile(`^server\.(\d+)=(\[[^\]]+\]|[^:;\[]+):(\d+):(\d+)(?::((?i)participant|observer))?(?:;(?:(\[[^\]]+\]|[^:\[]+):)?(\d+))?$`)

// parseMember reads a line such as "server.1=host:2888:3888:participant;2181".
// With secure, a second address for TLS clients may follow, and either may be empty.
func parseMember(line string, secure bool) (id int, m member, ok bool) {
	line = strings.TrimSpace(line)
	if parts := strings.Split(line, ";"); secure && len(parts) == 3 {
		_, forTLS, okTLS := parseMember(strings.TrimSuffix(parts[0]+";"+parts[2], ";"), false)
		id, m, ok = parseMember(strings.TrimSuffix(parts[0]+";"+parts[1], ";"), false)
		m.secure = forTLS.client
		return id, m, ok && okTLS
	}
	part := memberLine.FindStringSubmatch(line)
	if part == nil {
		return 0, m, false
	}
	m = member{host: part[2], ports: [2]string{part[3], part[4]}, role: cmp.Or(strings.ToLower(part[5]), "participant")}
	if part[7] != "" {
		m.client = cmp.Or(part[6], "0.0.0.0") + ":" + part[7]
	}
	id, err := strconv.Atoi(part[1])
	return id, m, err == nil && isPort(part[3]) && isPort(part[4]) && isPort(cmp.Or(part[7], "0"))
}

func isPort(text string) bool {
	_, err := strconv.ParseUint(text, 10, 16)
	return err == nil
}

// parseEnsemble reads the lines of a whole configuration: servers, groups ("group.1=1:2:3") and weights ("weight.1=2").
func parseEnsemble(lines []string, secure bool) (e ensemble, ok bool) {
	e.members = map[int]member{}
	var settings []string
	for _, line := range lines {
		if !strings.HasPrefix(line, "server.") {
			settings = append(settings, line)
			continue
		}
		id, m, ok := parseMember(line, secure)
		if _, twice := e.members[id]; twice || !ok {
			return e, false
		}
		m.weight = 1
		e.members[id] = m
	}
	return e, !slices.ContainsFunc(settings, func(line string) bool { return !e.set(line) })
}

// set applies a line about a group or a weight, and reports whether it is valid.
func (e ensemble) set(line string) bool {
	key, value, _ := strings.Cut(line, "=")
	kind, number, _ := strings.Cut(key, ".")
	n, err := strconv.Atoi(number)
	switch m, known := e.members[n]; {
	case err != nil:
		return false
	case kind == "weight" && known:
		m.weight, err = strconv.Atoi(value)
		e.members[n] = m
		return err == nil && m.weight >= 0
	case kind != "group" || n < 1:
		return false
	}
	for text := range strings.SplitSeq(value, ":") {
		id, err := strconv.Atoi(text)
		m, known := e.members[id]
		if err != nil || !known || m.group != 0 && m.group != n {
			return false
		}
		m.group = n
		e.members[id] = m
	}
	return true
}

// voters returns the participants, ascending.
func (e ensemble) voters() []int {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(e.members)), func(id int) bool { return e.members[id].role != "participant" })
}

// surelyQuorum reports whether servers include a majority of the voters, or all of them if there are groups.
func (e ensemble) surelyQuorum(servers []int) bool {
	absent := slices.DeleteFunc(e.voters(), func(id int) bool { return slices.Contains(servers, id) })
	return len(absent) == 0 || !e.grouped() && 2*len(absent) < len(e.voters())
}

// grouped reports whether quorums are hierarchical.
func (e ensemble) grouped() bool {
	return slices.ContainsFunc(e.voters(), func(id int) bool { return e.members[id].group != 0 })
}

// workable reports whether the servers listen in different places and, with groups, whether all voters are in one and
// some have a weight.
func (e ensemble) workable() bool {
	places := map[string]bool{}
	for _, m := range e.members { //tidy:order-free a set
		places[m.host+":"+m.ports[0]], places[m.host+":"+m.ports[1]] = true, true
	}
	outside := func(id int) bool { return e.members[id].group == 0 }
	weighs := func(id int) bool { return e.members[id].weight > 0 }
	return len(places) == 2*len(e.members) && (!e.grouped() || !slices.ContainsFunc(e.voters(), outside) && slices.ContainsFunc(e.voters(), weighs))
}

// text is what clients are shown of the ensemble.
func (e ensemble) text() string {
	var b, weights strings.Builder
	for _, id := range slices.Sorted(maps.Keys(e.members)) {
		m := e.members[id]
		fmt.Fprintf(&b, "server.%d=%s:%s:%s:%s", id, m.host, m.ports[0], m.ports[1], m.role)
		b.WriteString(strings.TrimRight(";"+m.client+";"+m.secure, ";") + "\n")
	}
	groups := map[int][]string{}
	for _, id := range e.voters() {
		if m := e.members[id]; m.group != 0 {
			groups[m.group] = append(groups[m.group], strconv.Itoa(id))
			fmt.Fprintf(&weights, "weight.%d=%d\n", id, m.weight)
		}
	}
	for _, group := range slices.Sorted(maps.Keys(groups)) {
		fmt.Fprintf(&b, "group.%d=%s\n", group, strings.Join(groups[group], ":"))
	}
	return b.String() + weights.String() + "version=" + strconv.FormatUint(uint64(e.version), 16)
}
