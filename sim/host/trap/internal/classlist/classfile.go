package classlist

import (
	"slices"
	"strings"
)

// class is what a list needs of a class file.
type class struct {
	uses    []string // the classes that it names
	lambdas []string // each as the JVM describes it after "@lambda-proxy CLASS"
}

// The tags of the constant pool.
const (
	tagText, tagLong, tagDouble, tagClass, tagString = 1, 5, 6, 7, 8
	tagHandle, tagType, tagInvokeDynamic             = 15, 16, 18
	tagModule, tagPackage                            = 19, 20
)

type constant struct {
	tag           int
	text          string
	first, second int
}

// reader reads zeros after the end of a damaged file. The JVM will refuse that class by itself.
type reader struct {
	rest []byte
	pool []constant
}

func (r *reader) bytes(size int) []byte {
	taken := r.rest[:min(max(size, 0), len(r.rest))]
	r.rest = r.rest[len(taken):]
	return taken
}

func (r *reader) number(size int) (n int) {
	for _, b := range r.bytes(size) {
		n = n<<8 | int(b)
	}
	return n
}

func (r *reader) at(i int) constant {
	if i >= len(r.pool) {
		return constant{}
	}
	return r.pool[i]
}

func parse(content []byte) (c class) {
	r := &reader{rest: content}
	r.bytes(8) // the magic number and the version
	r.readPool()
	r.readMembers()
	bootstraps := r.bootstraps()
	for _, k := range r.pool {
		switch {
		case k.tag == tagClass:
			c.uses = append(c.uses, r.at(k.first).text)
		case k.tag == tagInvokeDynamic && k.first < len(bootstraps) && bootstraps[k.first] != "":
			c.lambdas = append(c.lambdas, r.nameAndType(k.second)+" "+bootstraps[k.first])
		}
	}
	return c
}

func (r *reader) readPool() {
	r.pool = make([]constant, r.number(2))
	for i := 1; i < len(r.pool); i++ {
		k := &r.pool[i]
		k.tag = r.number(1)
		switch k.tag {
		case tagText:
			k.text = string(r.bytes(r.number(2)))
		case tagLong, tagDouble: // these take two places
			r.bytes(8)
			i++
		case tagClass, tagString, tagType, tagModule, tagPackage:
			k.first = r.number(2)
		case tagHandle:
			k.first, k.second = r.number(1), r.number(2)
		default:
			k.first, k.second = r.number(2), r.number(2)
		}
	}
}

// readMembers passes the class's modifiers and supertypes, its fields and its methods. It returns their attributes Code.
func (r *reader) readMembers() (codes [][]byte) {
	r.bytes(6)
	r.bytes(2 * r.number(2))
	for range 2 {
		for range r.number(2) {
			r.bytes(6)
			codes = append(codes, r.attribute("Code"))
		}
	}
	return codes
}

// attribute passes a list of attributes, and returns the content of the named one.
func (r *reader) attribute(name string) (content []byte) {
	for range r.number(2) {
		its, body := r.at(r.number(2)).text, r.bytes(r.number(4))
		if its == name {
			content = body
		}
	}
	return content
}

// bootstraps returns the arguments of each bootstrap method, or "" for one that makes no plain lambda.
func (r *reader) bootstraps() (all []string) {
	const ofLambdas = "REF_invokeStatic java/lang/invoke/LambdaMetafactory metafactory "
	r.rest = r.attribute("BootstrapMethods")
	for range r.number(2) {
		method, arguments := r.describe(r.number(2)), make([]string, r.number(2))
		for i := range arguments {
			arguments[i] = r.describe(r.number(2))
		}
		if !strings.HasPrefix(method, ofLambdas) || slices.Contains(arguments, "") {
			arguments = nil
		}
		all = append(all, strings.Join(arguments, " "))
	}
	return all
}

var handleKinds = map[int]string{
	5: "REF_invokeVirtual", 6: "REF_invokeStatic", 7: "REF_invokeSpecial", 8: "REF_newInvokeSpecial", 9: "REF_invokeInterface",
}

// describe returns the text of a method type or a method handle, or "".
func (r *reader) describe(i int) string {
	switch k := r.at(i); {
	case k.tag == tagType:
		return r.at(k.first).text
	case k.tag == tagHandle && handleKinds[k.first] != "":
		method := r.at(k.second)
		return handleKinds[k.first] + " " + r.at(r.at(method.first).first).text + " " + r.nameAndType(method.second)
	}
	return ""
}

func (r *reader) nameAndType(i int) string {
	return r.at(r.at(i).first).text + " " + r.at(r.at(i).second).text
}
