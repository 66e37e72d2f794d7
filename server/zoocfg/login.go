package zoocfg

import (
	"slices"
	"strings"
)

// login has the settings that require clients to authenticate.
type login struct {
	saslRequired, enforced bool
	requiredBy, enforcedBy Setting
	schemes                Setting
}

func requireSASL(b *builder, s Setting) error {
	b.login.requiredBy = s
	return yes(func(b *builder) *bool { return &b.login.saslRequired })(b, s)
}

func enforceAuth(b *builder, s Setting) error {
	b.login.enforcedBy = s
	return yes(func(b *builder) *bool { return &b.login.enforced })(b, s)
}

// loginSchemes follows ZooKeeper's AuthenticationHelper, in which sessionRequireClientSASLAuth overrides enforce.auth.*.
func (b *builder) loginSchemes() error {
	from, schemes := b.login.schemes, splitList(b.login.schemes.Value)
	switch {
	case b.login.saslRequired:
		from, schemes = b.login.requiredBy, []string{"sasl"}
	case !b.login.enforced:
		if len(schemes) > 0 && b.login.enforcedBy.Key == "" {
			b.warn(from, "ignored without enforce.auth.enabled=true, as in ZooKeeper")
		}
		return nil
	case len(schemes) == 0:
		return b.login.enforcedBy.wrong("enforce.auth.schemes must name the accepted schemes, such as digest or sasl")
	}
	for _, scheme := range schemes {
		if why := b.whyUnavailable(scheme); why != "" {
			return from.wrong("the scheme %s is not available: %s", scheme, why)
		}
	}
	b.cfg.LoginSchemes = schemes
	return nil
}

func (b *builder) whyUnavailable(scheme string) string {
	switch {
	case !slices.Contains([]string{"digest", "ip", "sasl", "x509"}, scheme):
		return "use digest, ip, sasl or x509"
	case scheme == "sasl" && b.cfg.SASLUsers == nil && !b.cfg.SASLScheme:
		return "name a file of users with --jaas"
	case scheme == "x509" && b.cfg.SecureClient == "":
		return "it needs a secureClientPort"
	}
	return ""
}

// splitList returns the items between commas, without blanks.
func splitList(value string) []string {
	return strings.Fields(strings.ReplaceAll(value, ",", " "))
}
