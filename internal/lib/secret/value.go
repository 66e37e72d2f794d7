package secret

import (
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
)

// Value is a text that a program gets.
type Value struct {
	Name   string // of its variable or field; it may be empty
	Text   string
	Source Source
}

// Source says how a program gets a Value.
type Source uint8

// The sources.
const (
	Passed    Source = iota // the user has passed the variable on from the environment or an env file
	Inherited               // the program gets it together with all other variables
	Written                 // it is in the scenario or on the command line
	Declared                // the user has called it a secret, whatever its name
)

// javaProperties is the variable in which the Java library passes on system properties: names and values as escaped words.
const javaProperties = "ZOOBREAK_JAVA_PROPERTIES"

// FromEnvironment returns the values of a role's variables. An entry is NAME=VALUE, or the name of a variable of this process.
func FromEnvironment(entries []string) (all []Value) {
	for _, entry := range entries {
		name, text, isWritten := strings.Cut(entry, "=")
		switch {
		case isWritten:
			all = append(all, Value{name, text, Written})
		case name == javaProperties:
			all = append(all, fromJavaProperties(os.Getenv(name))...)
		case strings.HasPrefix(name, "ZOOBREAK_") || strings.HasPrefix(name, "PYTEST_"): // our plugin passes these on, and not the user
			all = append(all, Value{name, os.Getenv(name), Inherited})
		case os.Getenv(name) != "":
			all = append(all, Value{name, os.Getenv(name), Passed})
		}
	}
	return all
}

func fromJavaProperties(line string) (all []Value) {
	for pair := range slices.Chunk(strings.Fields(line), 2) {
		text, _ := url.PathUnescape(pair[len(pair)-1]) // only the word for an empty text is malformed
		all = append(all, Value{pair[0], text, Inherited})
	}
	return all
}

// initialEnvironment has the variables that a test may have read and then unset.
var initialEnvironment = os.Environ()

// FromProcess returns the arguments of this process, and its variables, now and at its start. A Go test's programs can know all.
func FromProcess() []Value {
	return append(FromInherited(slices.Concat(initialEnvironment, SetSince(initialEnvironment))), FromCommand(os.Args))
}

// SetSince returns the entries of the environment that an earlier result of os.Environ does not have.
func SetSince(earlier []string) []string {
	now := os.Environ()
	if slices.Equal(now, earlier) {
		return nil
	}
	return slices.DeleteFunc(now, func(entry string) bool { return slices.Contains(earlier, entry) })
}

// Environment returns the entries of this process now, for a later call of SetSince.
func Environment() []string { return os.Environ() }

// FromInherited returns the values of entries NAME=VALUE in the environment of a Go test.
func FromInherited(entries []string) (all []Value) {
	for _, entry := range entries {
		name, text, _ := strings.Cut(entry, "=")
		all = append(all, Value{name, text, Inherited})
	}
	return all
}

// FromCommand returns the words of a command as one value, because an option and its password may be two words.
func FromCommand(words []string) Value {
	line := slices.Clone(words)
	for i, word := range line {
		if i > 0 && strings.HasPrefix(words[i-1], "--") && strings.Contains(word, " ") && !strings.Contains(word, "'") {
			line[i] = "'" + word + "'"
		}
	}
	return Value{Text: strings.Join(line, " "), Source: Written}
}

// FromJSON returns the values in a decoded document, each with the name of its field.
func FromJSON(name string, document any) (all []Value) {
	switch v := document.(type) {
	case map[string]any:
		for field, member := range v {
			all = append(all, FromJSON(field, member)...)
		}
	case []any:
		var words []string
		for _, element := range v {
			if word, isWord := element.(string); isWord {
				words = append(words, word)
			} else {
				all = append(all, FromJSON("", element)...)
			}
		}
		all = append(all, FromCommand(words))
	case string:
		all = append(all, Value{name, v, Written})
	case interface{ String() string }: // a json.Number
		all = append(all, Value{name, v.String(), Written})
	}
	return all
}

const (
	// minLength is that of the shortest secret that is masked wherever it appears. Shorter texts occur by chance.
	minLength = 6
	// minPassedLength is that from which a value that the user has passed on is a secret under any name.
	minPassedLength = 8
)

const secretWords = `pass|pw|secret|token|key|cred|auth|salt|cookie|private|login`

var (
	// secretName is for values from outside the scenario. It is wider than passwordName, because keeping a value out of the
	// file is itself a sign of a secret. The parts of a name that match harmlessName do not count.
	secretName   = regexp.MustCompile(`(?i)` + secretWords)
	harmlessName = regexp.MustCompile(`(?i)^(old)?pwd$|^goprivate$|authors?(_|$)|keyboard|keyspace|monkey|bypass|passive`)
	passwordName = regexp.MustCompile(`(?i)` + passwordWord + `$`)

	number    = regexp.MustCompile(`^[\d.:]{1,11}$`)
	plainWord = regexp.MustCompile(`^([A-Za-z][a-z]{1,10}|[A-Z]{1,11})$`)
	// firstPath matches the start of a search path or of a command.
	firstPath = regexp.MustCompile(`^/[^\s:]+`)
)

// IsOutsideSecret reports whether the user has kept the value out of the scenario, and it is a secret even if it is never sent.
func (v Value) IsOutsideSecret() bool {
	return (v.Source == Passed || v.Source == Declared) && (v.isNamedSecret() || len(loginsInText(v.Text)) > 0)
}

func (v Value) isNamedSecret() bool {
	if v.Source == Written {
		return passwordName.MatchString(v.Name) && isLiteral(v.Text)
	}
	return v.Source == Declared || secretName.MatchString(harmlessName.ReplaceAllString(v.Name, ""))
}

// classify returns the secrets in the value, and the value itself if it becomes one by being sent.
func (v Value) classify() (secrets, suspects []string) {
	text := strings.TrimSpace(v.Text)
	secrets = loginsInText(text)
	switch {
	case len(text) < minLength:
		isPIN := len(text) >= 4 && number.MatchString(text) && passwordName.MatchString(v.Name) && !strings.Contains(strings.ToLower(v.Name), "token")
		if isPIN || v.isNamedSecret() && !readable.MatchString(text) && !isPath(text) {
			secrets = append(secrets, text)
		}
	case v.isNamedSecret():
		isPassword := v.Source == Declared || passwordName.MatchString(v.Name) // and not, say, KEYSTORE_DIR
		if !namesFile(text) && (isPassword || !isPath(text)) {
			secrets = slices.Concat(secrets, withLines(text), credentialIn(text))
		}
	case v.Source == Written, readable.MatchString(text):
	case v.Source == Inherited: // a program that sends the word in USER, or a path, has most likely not taken it from there
		if !plainWord.MatchString(text) && text[0] != '/' {
			suspects = withLines(text)
		}
	case isPath(text):
	case len(text) >= minPassedLength:
		secrets = append(secrets, withLines(text)...)
	default:
		suspects = withLines(text)
	}
	return secrets, suspects
}

func namesFile(text string) bool {
	path := firstPath.FindString(text)
	if path == "" {
		return false
	}
	_, err := os.Stat(path)
	return err == nil
}

// withLines adds the lines of a text, because output is recorded line by line. It leaves out those that are a single word.
func withLines(text string) []string {
	all := []string{text}
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); len(line) >= minLength && !plainWord.MatchString(line) && !number.MatchString(line) {
			all = append(all, line)
		}
	}
	return all
}
