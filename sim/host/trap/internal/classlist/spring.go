package classlist

import (
	"regexp"
	"strings"
)

// A test loads about a quarter of Spring Boot and of the libraries that its basic starters bring. Archiving the rest would take
// longer than a short hunt. Other modules of Spring, such as those for the web, stay whole, with all that they reach.

var (
	withSpringBoot = regexp.MustCompile(`^(org/springframework/(aop|aot|asm|beans|boot|cache|cglib|classify|context|core|dao|ejb|expression|` +
		`format|instrument|integration|javapoet|jca|jmx|jndi|messaging|mock|objenesis|resilience|retry|scheduling|scripting|test|` +
		`transaction|ui|util|validation)|reactor/(adapter|core|util)|io/micrometer/(common|observation)|ch/qos/logback|` +
		`org/(assertj|awaitility|hamcrest|mockito|objenesis|skyscreamer|xmlunit|yaml)|com/jayway|net/minidev|jakarta/(activation|xml/bind))/`)
	ofJDK = regexp.MustCompile(`^(javax?|jdk|sun|com/sun|org/(ietf|w3c|xml))/`)
)

// OfSpringBoot is Of for jars among which is Spring Boot.
func OfSpringBoot(jdk JDK, jars []string) []byte {
	l, done := newList(jdk, jars)
	defer done()
	l.onlyPresent = true
	l.addUsual(jdk)
	for _, name := range recordedClasses("recorded/spring.txt") {
		if name, linksLambdas := strings.CutSuffix(name, "*"); linksLambdas {
			l.add(name)
		} else if l.mayExist(name) {
			l.write(name)
		}
	}
	l.addWhole(func(folder string) bool { return IsWhole(folder) && !withSpringBoot.MatchString(folder+"/") })
	return l.text
}

// mayExist spares the JVM a search of all jars for a class of another version, or of an optional library.
func (l *list) mayExist(name string) bool {
	return !l.onlyPresent || l.files[name] != nil || ofJDK.MatchString(name)
}
