package export

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"io"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
)

// Suite is a scenario that was hunted. Each of its checks is a test.
type Suite struct {
	Name  string
	Tests []Test
	Notes []string // lines for the suite's output
}

// Test is a check over all runs.
type Test struct {
	Name     string
	Findings []reports.Finding
	Skipped  string // why it says nothing, if it does not
	Error    string // why it has no verdict, if it has none
	Type     string // of that error
}

type testsuites struct {
	XMLName  xml.Name    `xml:"testsuites"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Suites   []testsuite `xml:"testsuite"`
}

type testsuite struct {
	Name     string     `xml:"name,attr"`
	Tests    int        `xml:"tests,attr"`
	Failures int        `xml:"failures,attr"`
	Skipped  int        `xml:"skipped,attr"`
	Errors   int        `xml:"errors,attr,omitempty"`
	Cases    []testcase `xml:"testcase"`
	Output   *message   `xml:"system-out"`
}

type testcase struct {
	Class   string   `xml:"classname,attr"`
	Name    string   `xml:"name,attr"`
	Failure *message `xml:"failure"`
	Error   *message `xml:"error"`
	Skipped *message `xml:"skipped"`
}

type message struct {
	Message string `xml:"message,attr,omitempty"`
	Type    string `xml:"type,attr,omitempty"`
	Text    string `xml:",cdata"`
}

// JUnit writes the result of a hunt. What matters is in the texts: many readers show nothing else.
func JUnit(w io.Writer, suites []Suite) error {
	var all testsuites
	for _, s := range suites {
		out := testsuite{Name: s.Name, Tests: len(s.Tests)}
		for _, t := range slices.SortedFunc(slices.Values(s.Tests), func(a, b Test) int { return cmp.Compare(a.Name, b.Name) }) {
			c := testcase{Class: s.Name, Name: t.Name}
			switch {
			case len(t.Findings) > 0:
				out.Failures++
				c.Failure = failure(t.Findings)
			case t.Error != "":
				out.Errors++
				c.Error = &message{Message: reports.Printable(t.Error), Type: t.Type, Text: reports.Printable(t.Error)}
			case t.Skipped != "":
				out.Skipped++
				c.Skipped = &message{Text: t.Skipped} // Jenkins's schema allows no attribute here
			}
			out.Cases = append(out.Cases, c)
		}
		if len(s.Notes) > 0 {
			out.Output = &message{Text: strings.Join(s.Notes, "\n")}
		}
		all.Tests += out.Tests
		all.Failures += out.Failures
		all.Suites = append(all.Suites, out)
	}
	b, err := xml.MarshalIndent(all, "", "  ")
	if err == nil {
		_, err = w.Write(append([]byte(xml.Header+ownfiles.XMLComment), append(b, '\n')...))
	}
	return err
}

// failure is one for each test, as the format has it: with the story of every finding.
func failure(found []reports.Finding) *message {
	var b bytes.Buffer
	for _, f := range found {
		b.WriteString("\n")
		reports.Text(&b, f) // a buffer takes everything
	}
	return &message{Message: reports.Printable(found[0].Headline()), Text: b.String()}
}
