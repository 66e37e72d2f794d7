package fault

import (
	"fmt"
	"regexp"
	"strings"
)

// The events of a client's place in a recipe.
const (
	OnHolding = "holding"
	OnStaying = "staying"
	OnWaiting = "waiting"
)

// operationClass matches an operation with the shape of its path.
const operationClass = `[a-z][A-Za-z0-9]*(\+watch)?(:/[-A-Za-z*/]*)?`

// requestClass matches the values of Clause.Request.
var requestClass = regexp.MustCompile(`^(unguarded:)?((\+watch|write)?#[1-9][0-9]*|\+watch|` + operationClass + `(\((` + operationClass + `,?)+\))?)$`)

// The pieces of a step.
const (
	anyClass   = operationClass + `(\((` + operationClass + `,?)+\))?`
	anyResult  = `=(ok|own|missing|refused)`
	inRecovery = `(reconnected|renewed|restarted):`
)

// requestStep matches the values of Clause.Request that select a step.
var requestStep = regexp.MustCompile(`^(` + inRecovery + `)?((idle|event|` + anyClass + anyResult + `);)?` + anyClass + `(?P<result>` + anyResult + `)?$`)

func (c Clause) validateStep() error {
	found := requestStep.FindStringSubmatch(c.Request)
	switch {
	case found == nil && strings.ContainsAny(c.Request, ";="):
		return fmt.Errorf("%s: %q is no step, such as exists:/lock=own;delete:/lock; the results are ok, own, missing and refused", c.Kind, c.Request)
	case found == nil || c.Kind.holdsRequest():
		return fmt.Errorf("%s: %q is no class of requests, such as #3, multi or exists+watch:/lock/*", c.Kind, c.Request)
	case c.On == OnRequest && found[requestStep.SubexpIndex("result")] != "":
		return fmt.Errorf("%s: %q ends with a result, which only the triggers replying and reply know", c.Kind, c.Request)
	}
	return nil
}

func (c Clause) validateRequest() error {
	switch {
	case c.Request == "":
		return nil
	case c.On != OnRequest && c.On != OnReplying && c.On != OnReply && !c.Kind.holdsRequest():
		return fmt.Errorf("%s: only holds and the triggers request, replying and reply take a class of requests, such as %q", c.Kind, c.Request)
	case !requestClass.MatchString(c.Request):
		return c.validateStep()
	}
	return nil
}
