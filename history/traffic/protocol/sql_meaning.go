package protocol

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// SQL is not parsed. Patterns are matched against a statement without its comments and the content of its strings.
const (
	sqlLiteral = `('\d+'|-?\d+)`
	// sqlOpaque matches a string, a quoted name or a comment. Each may be cut off.
	sqlOpaque = `(?s:'(?:[^'\\]|''|\\.)*'?|\$\$.*?(?:\$\$|$)|"[^"]*"|` + "`[^`]*`" + `|--[^\n]*|/\*.*?(?:\*/|$))`
	// quotedMark precedes a name that was quoted, so that it matches no keyword.
	quotedMark = "_Q"
)

var (
	sqlOpaquePart = regexp.MustCompile(sqlOpaque)
	sqlTable      = regexp.MustCompile(`\b(?:from|join|into|update) (?:only )?(?:\w+\.)*([a-z_]\w*)`)
	sqlRow        = regexp.MustCompile(`\bwhere \(*(?:\w+\.)*(\w+) ?= ?` + sqlLiteral)
	sqlInsert     = regexp.MustCompile(`^insert into [\w.]+ ?(?:\( ?(\w+)[^)]*\) ?)?values ?`)
	sqlNewRow     = regexp.MustCompile(`^\( ?` + sqlLiteral + `(?:::\w+)? ?(?:,(?:[^()]|\([^()]*\))*)?\) ?(, ?)?`)
	sqlWrite      = regexp.MustCompile(`\b(?:insert|update|delete|merge|truncate|create|alter|drop|call|copy|lock|nextval|setval)\b` +
		`|^(?:replace|do|execute|load|notify|refresh)\b`)
	sqlFunction = regexp.MustCompile(`^select (?:\* from )?(?:\w+\.)?(\w+)\(`)
	sqlControl  = regexp.MustCompile(`^(?:commit|end|rollback|abort|xa|prepare transaction)\b|isolation level`)
	sqlRoutine  = regexp.MustCompile(`^(?:(?:begin|start|set|show|use|discard|deallocate|savepoint|release)\b[^;]*` +
		`|select (?:1|@@[^;]*|(?:pg_catalog\.)?(?:version|database|current_schema)\(\))|) ?;?$`)

	// sqlReadOnly are the functions that a statement often begins with, and that write nothing.
	sqlReadOnly = strings.Fields(`abs array array_agg avg cast clock_timestamp coalesce concat count current_setting currval exists
		extract generate_series greatest group_concat ifnull json_agg last_insert_id lastval least length lower max min now
		pg_backend_pid pg_is_in_recovery pg_sleep round sleep string_agg sum unnest upper`)
)

// sqlText is a statement in lower case and without comments. Each string has its index in place of its content.
type sqlText struct {
	text     string
	literals []string
}

func scanSQL(statement string) (s sqlText) {
	const searched = 2000
	lower := strings.ToLower(statement[:min(len(statement), searched)])
	s.text = sqlOpaquePart.ReplaceAllStringFunc(lower, func(part string) string {
		switch part[0] {
		case '-', '/':
			return " "
		case '"', '`':
			return quotedMark + strings.ReplaceAll(part[1:len(part)-1], " ", "_")
		}
		s.literals = append(s.literals, strings.Trim(part, part[:1]))
		return "'" + strconv.Itoa(len(s.literals)-1) + "'"
	})
	s.text = strings.Join(strings.Fields(s.text), " ")
	return s
}

func (s sqlText) effect() Effect {
	switch {
	case sqlWrite.MatchString(s.text):
		return Writes
	case sqlControl.MatchString(s.text):
		return Control
	case sqlRoutine.MatchString(s.text):
		return Routine
	case s.callsFunction():
		return Writes
	}
	return Reads
}

// callsFunction reports whether the statement is only there to call a function that may write.
func (s sqlText) callsFunction() bool {
	call := sqlFunction.FindStringSubmatch(s.text)
	return call != nil && !slices.Contains(sqlReadOnly, call[1]) && !strings.Contains(s.text[len(call[0]):], " from ")
}

// objects names tables without their schema, which most statements leave out.
func (s sqlText) objects() (all []Object) {
	tables := slices.DeleteFunc(sqlTable.FindAllStringSubmatch(s.text, -1), func(table []string) bool {
		return slices.Contains([]string{"set", "skip", "nowait", "of"}, table[1]) // these can follow "update"
	})
	column, values := s.newRows()
	row := sqlRow.FindStringSubmatch(s.text)
	if column == "" && row != nil && len(tables) == 1 && !strings.Contains(s.text, " or ") {
		column, values = row[1], row[2:]
	}
	for i, table := range tables {
		name := strings.TrimPrefix(table[1], quotedMark)
		if i > 0 || values == nil {
			all = append(all, Object{Name: name})
			continue
		}
		for _, v := range values {
			all = append(all, Object{name, strings.TrimPrefix(column, quotedMark), s.valueOf(v)})
		}
	}
	return all
}

// newRows returns the first column of an INSERT, and its literal in each row. It returns no values unless it knows all.
func (s sqlText) newRows() (column string, values []string) {
	insert := sqlInsert.FindStringSubmatch(s.text)
	if insert == nil {
		return "", nil
	}
	column = cmp.Or(insert[1], "1") // by its position
	rest := s.text[len(insert[0]):]
	for {
		row := sqlNewRow.FindStringSubmatch(rest)
		if row == nil {
			return column, nil
		}
		values, rest = append(values, row[1]), rest[len(row[0]):]
		if row[2] == "" {
			return column, values
		}
	}
}

// valueOf returns what a match of sqlLiteral stands for.
func (s sqlText) valueOf(match string) string {
	i, err := strconv.Atoi(strings.Trim(match, "'"))
	if match[0] != '\'' || err != nil || i >= len(s.literals) {
		return match
	}
	return s.literals[i]
}
