package lines

import (
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func (a *arguments) propertyName() string {
	name := a.name()
	a.check(name != "", "the name is missing")
	return name
}

func parseEventually(a *arguments) record.Request {
	name, holds := a.propertyName(), strings.ToLower(a.word())
	a.check(holds == "true" || holds == "false", "true or false must follow the name, which needs double quotes if it has blanks")
	return record.Eventually{Name: name, Holds: holds == "true"}
}

func parseWithin(a *arguments) record.Request {
	name, id := a.propertyName(), a.name()
	limit, err := time.ParseDuration(a.required())
	a.check(err == nil && limit > 0, "a time such as 2s must follow the name and the id, which need double quotes if they have blanks")
	option := a.word()
	a.check(option == "" || option == "during-faults", "only during-faults may follow the time")
	return record.Within{Name: name, ID: id, Limit: limit, DuringFaults: option != ""}
}

func parseHappened(a *arguments) record.Request {
	name := a.propertyName()
	a.check(strings.TrimSpace(a.rest) != "", "the id is missing")
	return record.Happened{Name: name, ID: a.name()}
}
