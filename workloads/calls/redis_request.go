package calls

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// RedisServer is where Redis commands go, as a file gives it. Every field may be empty.
type RedisServer struct{ Host, Port, User, Password, Database string }

// redisLogin is how a client gets a connection that is ready for calls.
type redisLogin struct {
	host     template
	port     uint16
	commands []command
}

// command has the name of a Redis command, in upper case, and all its words.
type command struct {
	name  string
	words []template
}

func (c command) is(names ...string) bool { return slices.Contains(names, c.name) }

// arguments returns the words after the name.
func (c command) arguments(v variables) (words []string) {
	for _, t := range c.words[1:] {
		words = append(words, t.expand(v, verbatim))
	}
	return words
}

func literalCommand(words ...string) command {
	c := command{name: words[0]}
	for _, word := range words {
		c.words = append(c.words, template{{text: word}})
	}
	return c
}

func (c command) encode(v variables) []byte {
	b := fmt.Appendf(nil, "*%d\r\n", len(c.words))
	for _, t := range c.words {
		word := t.expand(v, verbatim)
		b = fmt.Appendf(b, "$%d\r\n%s\r\n", len(word), word)
	}
	return b
}

// SetRedisServer must precede AddRedis. With an error it returns the field of the file that is wrong.
func (s *Set) SetRedisServer(r RedisServer) (field string, err error) {
	r.Host, r.Port = cmp.Or(r.Host, "$"+hostVariable), cmp.Or(r.Port, "6379")
	parsed := map[string]template{}
	for _, f := range []struct{ name, text string }{
		{"host", r.Host}, {"port", r.Port}, {"user", r.User}, {"password", r.Password}, {"database", r.Database},
	} {
		parsed[f.name], err = s.parse(f.text)
		if err != nil {
			return f.name, err
		}
	}
	value := func(field string) string { return parsed[field].expand(s.sample(), verbatim) }
	to, err := newEndpoint(value("host"), value("port"))
	switch {
	case err != nil:
		return "port", err
	case to.host == "" || strings.ContainsAny(to.host, ":/ "):
		return "host", errors.New("it must be a name alone; port and password are other fields, and TLS needs a driver")
	case value("database") != "" && !isDigits(value("database")):
		return "database", errors.New("it must be a number")
	}
	s.login = redisLogin{host: parsed["host"], port: to.port}
	if value("user") != "" {
		s.login.add("AUTH", parsed["user"], parsed["password"])
	} else if value("password") != "" {
		s.login.add("AUTH", parsed["password"])
	}
	if value("database") != "" {
		s.login.add("SELECT", parsed["database"])
	}
	return "host", to.checkRemote()
}

func (l *redisLogin) add(name string, arguments ...template) {
	c := literalCommand(name)
	c.words = append(c.words, arguments...)
	l.commands = append(l.commands, c)
}

// redisCall implements definition. Its commands go over one connection, each after the reply to the one before.
type redisCall struct {
	login    redisLogin
	commands []command
}

// AddRedis adds a call, given the words of each of its commands.
func (s *Set) AddRedis(name string, commands [][]string) error {
	call, inTransaction := &redisCall{login: s.login}, false
	for _, words := range commands {
		c, err := s.parseCommand(words)
		if err != nil {
			return err
		}
		if inTransaction && c.waits() {
			return fmt.Errorf("%s does not wait within a transaction; put it after EXEC", c.name)
		}
		inTransaction = c.is("MULTI") || inTransaction && !c.is("EXEC")
		call.commands = append(call.commands, c)
	}
	switch {
	case len(commands) == 0:
		return errors.New("it has no command")
	case inTransaction:
		return errors.New("its MULTI has no EXEC")
	}
	return s.add(name, call)
}

var commandName = regexp.MustCompile(`^[A-Z][\w.]*$`)

func (s *Set) parseCommand(words []string) (c command, err error) {
	if len(words) == 0 {
		return c, errors.New("it has no command")
	}
	c.name = strings.ToUpper(words[0])
	switch {
	case strings.Contains(c.name, " "):
		return c, errors.New(`a list is the words of one command; for several, write "|" after the key and one command on each line`)
	case !commandName.MatchString(c.name):
		return c, fmt.Errorf("%q is not a command of Redis; write the command alone, as in SADD s $VALUE", words[0])
	case c.is("AUTH", "HELLO"):
		return c, fmt.Errorf("leave out %s, and write user and password beside the calls", c.name)
	case c.is("SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "MONITOR", "SYNC", "PSYNC", "SCAN", "SSCAN", "HSCAN", "ZSCAN", "DISCARD", "RESET"):
		return c, fmt.Errorf("%s needs a driver: a built-in call has one reply, with its whole result", c.name)
	}
	for _, word := range words {
		t, err := s.parse(word)
		if err != nil {
			return c, err
		}
		c.words = append(c.words, t)
	}
	return c, nil
}

var (
	// redisWord matches a word, which may end with a quoted part, and the blanks after it.
	redisWord   = regexp.MustCompile(`(?s)^([^\s"']*)(?:"((?:[^"\\]|\\.)*)"|'((?:\\'|[^'])*)')?(\s+|$)`)
	redisEscape = regexp.MustCompile(`(?s)\\x[[:xdigit:]]{2}|\\.`)
)

// SplitRedis returns the words of each line of a text, with the quoting of redis-cli. A quoted word may span lines.
func SplitRedis(text string) (commands [][]string, err error) {
	var words []string
	for text = strings.TrimSpace(text); text != ""; {
		m := redisWord.FindStringSubmatch(text)
		if m == nil {
			return nil, fmt.Errorf("the quote in %.30q is not closed at the end of a word", text)
		}
		words = append(words, m[1]+redisEscape.ReplaceAllStringFunc(m[2], unescape)+strings.ReplaceAll(m[3], `\'`, "'"))
		text = text[len(m[0]):]
		if strings.HasSuffix(m[1], ";") || m[1] == "&&" { // as arguments, the next command's words would be stored
			return nil, errors.New(`for several commands, write "|" after the key and one command on each line; or quote ` + m[1])
		}
		if text == "" || strings.Contains(m[4], "\n") {
			commands, words = append(commands, words), nil
		}
	}
	return commands, nil
}

func unescape(sequence string) string {
	if text, err := strconv.Unquote(`"` + sequence + `"`); err == nil {
		return text
	}
	return sequence[1:]
}

func (c *redisCall) templates() []template {
	all := []template{c.login.host}
	for _, command := range c.commands {
		all = append(all, command.words...)
	}
	return all
}

func (c *redisCall) describe(v variables) string {
	var lines []string
	for _, command := range c.commands {
		var words []string
		for _, t := range command.words {
			word := t.expand(v, verbatim)
			if word == "" || strings.ContainsAny(word, " \t\r\n") {
				word = strconv.Quote(word)
			}
			words = append(words, word)
		}
		lines = append(lines, strings.Join(words, " "))
	}
	return c.login.host.expand(v, verbatim) + ": " + strings.Join(lines, "; ")
}
