package lines

import "github.com/zoobreak/zoobreak/sim/host/machine/record"

// attemptKey identifies a call among those that are under way in one incarnation.
type attemptKey struct{ name, id string }

func (a *arguments) attemptKey() attemptKey {
	key := attemptKey{a.propertyName(), a.name()}
	a.check(key.id != "", "the id is missing")
	return key
}

func parseAttempt(a *arguments) record.Request {
	key := a.attemptKey()
	begun := &record.Attempt{Name: key.name, ShowsEnd: a.escaped}
	if a.valid() {
		a.reader.attempts[key] = begun
	}
	return begun
}

func parseAttemptEnd(failed bool) func(*arguments) record.Request {
	return func(a *arguments) record.Request {
		key := a.attemptKey()
		end := record.AttemptEnded{Attempt: a.reader.attempts[key], Failed: failed}
		a.check(end.Attempt != nil, "no attempt with this name and id is under way")
		if failed {
			end.Error = a.trimmed()
		}
		if a.valid() {
			delete(a.reader.attempts, key)
		}
		return end
	}
}
