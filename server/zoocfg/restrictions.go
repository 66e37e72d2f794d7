package zoocfg

import (
	"fmt"
	"slices"
	"strings"
)

// restriction is a key by which ZooKeeper limits who may connect or log in, and which this server does not implement.
// To ignore one would admit clients or peers that the operator has shut out, so it stops the start.
type restriction struct {
	keys []string // one that ends in a point stands for all that begin with it
	why  string
	// isMet reports whether a value asks for no more than the server does anyway. Nil means never.
	isMet func(value string) bool
}

var restrictions = []restriction{
	{[]string{"quorum.auth."}, "SASL between servers is not supported; use sslQuorum, and remove this key", isOff},
	{[]string{"requireClientAuthScheme"}, "ZooKeeper does not read this key either; use enforce.auth.enabled and enforce.auth.schemes", nil},
	// The exact spellings of these are honored, and never get here.
	{[]string{"enforce.auth."}, "the keys are enforce.auth.enabled and enforce.auth.schemes", isOff},
	{[]string{"sessionRequireClientSASLAuth"}, "write sessionRequireClientSASLAuth", isOff},

	{[]string{"authProvider."}, "only the schemes world, auth, digest, ip, sasl and x509 are supported", isBuiltInProvider},
	{[]string{"ensembleAuthName"}, "the scheme ensemble is not supported", nil},
	{[]string{"DigestAuthenticationProvider.enabled"}, "the scheme digest cannot be turned off", is("true")},
	{[]string{"DigestAuthenticationProvider.digestAlg"}, "digests always use SHA1", is("SHA1", "SHA-1")},
	{[]string{"SASLAuthenticationProvider.superPassword"}, "passwords come only from the JAAS file; name its super user with superUser", nil},
	{[]string{"fips-mode"}, "there is no FIPS mode", isOff},

	{append(tlsKeys("crl", "ocsp"), "com.sun.net.ssl.checkRevocation", "ocsp.enable"), "certificate revocation is not checked", isOff},
	{tlsKeys("ciphersuites"), "the cipher suites are not configurable", nil},
	{tlsKeys("protocol", "enabledProtocols"), "TLS 1.2 and 1.3 are always accepted", allowsTLS12},
	{append(tlsKeys("context.supplier.class"), "jdk.tls.", "jdk.certpath."), "Java's TLS cannot be configured here", nil},
	{[]string{"ssl.authProvider"}, "certificates are always mapped to the scheme x509", is("x509")},
	{[]string{"ssl.clientHostnameVerification"}, "a client's certificate is not compared with its address", isOff},
	{[]string{"admin.forceHttps", "admin.needClientAuth"}, "the admin endpoint has no TLS", isOff},
}

// tlsKeys returns the keys for clients and those for servers.
func tlsKeys(names ...string) (all []string) {
	for _, name := range names {
		all = append(all, "ssl."+name, "ssl.quorum."+name)
	}
	return all
}

func is(values ...string) func(string) bool {
	return func(value string) bool {
		return slices.ContainsFunc(values, func(v string) bool { return strings.EqualFold(v, value) })
	}
}

var isOff = is("false", "no", "off")

func allowsTLS12(value string) bool {
	return slices.ContainsFunc(splitList(value), is("TLS", "TLSv1.2"))
}

func isBuiltInProvider(class string) bool {
	name, ok := strings.CutPrefix(class, "org.apache.zookeeper.server.auth.")
	return ok && slices.Contains([]string{"DigestAuthenticationProvider", "IPAuthenticationProvider", "X509AuthenticationProvider"}, name)
}

// checkRestriction reports whether a setting is a restriction, and fails unless the server meets it. It also recognizes
// a key in another letter case, or with the -D of a Java command line. The error omits the value, which may be a password.
func checkRestriction(s Setting) (found bool, err error) {
	key := foldKey(s.Key)
	matches := func(pattern string) bool {
		pattern = strings.ToLower(pattern)
		return key == pattern || strings.HasSuffix(pattern, ".") && strings.HasPrefix(key, pattern)
	}
	for _, r := range restrictions {
		switch {
		case !slices.ContainsFunc(r.keys, matches):
		case s.Value == "" || r.isMet != nil && r.isMet(s.Value):
			return true, nil
		default:
			return true, fmt.Errorf("%s: %s restricts access, and this server would not enforce it: %s", s.Where, printable(s.Key), r.why)
		}
	}
	return false, nil
}
