package settings

import "github.com/zoobreak/zoobreak/wire"

// release is a version of ZooKeeper.
type release struct{ to *wire.Version }

func (release) form() string     { return "version" }
func (v release) String() string { return string(*v.to) }

func (v release) set(text string) (err error) {
	if *v.to, err = wire.ParseVersion(text); err != nil {
		return mustBe(`a release such as 3.8.4, or 3.8, 3.9 or "3.10", which needs its quotes in YAML and Python`)
	}
	return nil
}
