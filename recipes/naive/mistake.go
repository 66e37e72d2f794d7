package naive

import (
	"slices"
	"strings"
)

// Mistake is an entry of the catalogue.
type Mistake struct {
	// ID is the number under which the project's documents know the mistake: B13.
	ID string
	// Name says in a few words what it is.
	Name string
	// Idea is what whoever wrote it believed.
	Idea string
	// Trigger is the least that must happen for it to show.
	Trigger string
	// Rule is the property that breaks (checkers and checkers/recipes), and Symptom how that
	// looks to who runs it.
	Rule, Symptom string
	// Hazard is the threat (checkers/recipes) without which it cannot show.
	Hazard string
	// Fix is the recipe that does it right, or what to do otherwise.
	Fix string
	// Where it has happened: issues and documents.
	Where []string
	// Policy is the client policy that it takes; empty is any.
	Policy string
}

// Catalogue returns all mistakes, in the order of their IDs.
func Catalogue() []Mistake {
	all := slices.Concat(lockMistakes, orderMistakes, electionMistakes, groupMistakes, barrierMistakes, valueMistakes, queueMistakes)
	slices.SortFunc(all, func(a, b Mistake) int { return strings.Compare(a.ID, b.ID) }) // all have two digits
	return all
}
