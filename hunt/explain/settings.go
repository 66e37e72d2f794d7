package explain

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/scenarios/settings"
)

const setting = "setting"

func (b *Book) addSettings() {
	for _, row := range settings.Rows {
		e := &Entry{Kind: setting, Name: row.Name, Summary: row.Usage(), Steps: []string{}}
		e.aliases = []string{settings.VariableOf(row.Name), "zoobreak." + row.Name}
		e.Text = []string{"A flag overrides the variable, which overrides the test, which overrides its scenario file."}
		if row.IsList() {
			e.Text = []string{"The values from flags, the variable, the test and its scenario file add up."}
		}
		if row.Affects&settings.Verdict != 0 {
			e.Text = append(e.Text, "A finding stores it. Its plan is not called fixed under a value that may ask for less.")
		}
		if row.Name == "with" {
			e.aliases = append(e.aliases, settings.ModeNames()...)
			e.detail("Modes", settings.ModeNames()...)
		}
		e.detail("Needs", strings.Join(row.Needs.Texts(), ". Also "))
		e.addSpellings(row)
		e.Commands = []Command{{"zoobreak list settings", "lists all settings"}}
		b.add(e)
	}
}

func (e *Entry) addSpellings(row settings.Row) {
	value := cmp.Or(strings.ToUpper(row.Form()), "true")
	flag, python := row.Name+"="+value, strconv.Quote(value)
	if row.IsSwitch() {
		flag, python = row.Name, "True"
	}
	keyword := row.Key()
	if keyword == "for" || keyword == "with" { // Python reserves them
		keyword += "_"
	}
	inFile := value
	if row.IsList() {
		inFile = "[" + value + "]"
	}
	e.detail("Variable", settings.VariableOf(row.Name)+"="+value)
	e.detail("Command", "--"+flag)
	e.detail("File", cmp.Or(row.NotInFiles, row.Key()+": "+inFile))
	e.detail("Go", fmt.Sprintf("zootest.Setting(%q, %q)", row.Name, value), "-zoobreak."+flag)
	e.detail("JUnit", fmt.Sprintf("settings = %q", flag), "-Dzoobreak."+flag)
	e.detail("pytest", keyword+"="+python, "--zoobreak-"+flag)
}
