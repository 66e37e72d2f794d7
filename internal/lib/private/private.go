package private

// Field holds a T. Embedding it promotes no exported name, and adds nothing to JSON.
type Field[T any] struct{ value T }

//lint:ignore U1000 staticcheck does not see a call through a generic interface.
func (f *Field[T]) pointer() *T { return &f.value }

// Of returns the value of the Field that owner embeds.
func Of[T any](owner interface{ pointer() *T }) *T { return owner.pointer() }
