package spec

import (
	"errors"

	"github.com/zoobreak/zoobreak/checkers/properties/external"
	"github.com/zoobreak/zoobreak/scenarios"
)

// addChecker gives the scenario the properties of the file's checker. Drawing a plan starts that command, and reading a
// file must not, so this comes last.
func (f *File) addChecker(s *scenarios.Scenario, dir string) error {
	switch {
	case f.Checker == nil:
		return nil
	case len(f.Roles) == 0:
		return errors.New("it needs roles")
	case len(f.Checker) == 0:
		return errors.New("it is empty; it must be a command")
	}
	s.Sources = append(s.Sources, external.New(f.Checker, dir))
	return nil
}
