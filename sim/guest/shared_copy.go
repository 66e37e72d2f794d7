package guest

import (
	"reflect"

	"github.com/zoobreak/zoobreak/internal/lib/fieldtree"
)

// copyShared copies all values that Shared has created. It runs where Query and Effect do, while every program is blocked.
func (b *Bubble) copyShared() *fieldtree.Tree {
	values := map[string]reflect.Value{}
	for t, v := range b.modeled.Range {
		values[t.(reflect.Type).String()] = reflect.ValueOf(v)
	}
	return fieldtree.Copy(values)
}
