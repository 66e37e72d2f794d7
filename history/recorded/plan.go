package recorded

// GiveUp is the workloads.InjectionKind with which the context of a request's call ends: For after the request is sent,
// or without For just before.
const GiveUp = "give-up"
