package isolation

var Generate = generate
