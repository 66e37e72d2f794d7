package zoocfg_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	minimal      = "dataDir=/d\nclientPort=1\n"
	saslProvider = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n"
)

func TestRequiredLogins(t *testing.T) {
	for text, want := range map[string][]string{
		"enforce.auth.enabled=true\nenforce.auth.schemes=digest, ip":                              {"digest", "ip"},
		"zookeeper.enforce.auth.enabled=TRUE\nzookeeper.enforce.auth.schemes=digest":              {"digest"},
		"enforce.auth.enabled=false\nenforce.auth.schemes=digest":                                 nil,
		saslProvider + "zookeeper.sessionRequireClientSASLAuth=true\nenforce.auth.schemes=digest": {"sasl"},
		"sessionRequireClientSASLAuth=false":                                                      nil,
	} {
		cfg, warnings, err := build(t, minimal+text)
		require.NoError(t, err, text)
		require.Empty(t, warnings, text)
		require.Equal(t, want, cfg.LoginSchemes, text)
	}
	for text, want := range map[string]string{
		"enforce.auth.enabled=true":                            "enforce.auth.schemes must name",
		"enforce.auth.enabled=true\nenforce.auth.schemes=key":  "the scheme key is not available",
		"enforce.auth.enabled=true\nenforce.auth.schemes=x509": "it needs a secureClientPort",
		"sessionRequireClientSASLAuth=true":                    "sessionRequireClientSASLAuth=true: the scheme sasl is not available",
		"sessionRequireClientSASLAuth=ture":                    "it must be true or false",
	} {
		_, _, err := build(t, minimal+text)
		require.ErrorContains(t, err, want, text)
	}
}

func TestARestrictionThatIsNotEnforcedStopsTheStart(t *testing.T) {
	for _, line := range []string{
		"quorum.auth.enableSasl=true", "quorum.auth.serverRequireSasl=true", "requireClientAuthScheme=sasl", "enforce.auth.enable=true",
		"sessionRequireClientSaslAuth=true", "-Dzookeeper.sessionRequireClientSASLAuth=true", "authProvider.1=a.b.C", "ensembleAuthName=prod",
		"DigestAuthenticationProvider.enabled=false", "DigestAuthenticationProvider.digestAlg=SHA3-256", "fips-mode=true",
		"SASLAuthenticationProvider.superPassword=hunter2", "ssl.crl=true", "zookeeper.ssl.quorum.ocsp=true", "ssl.ciphersuites=TLS_AES_128_GCM_SHA256",
		"ssl.enabledProtocols=TLSv1.3", "ssl.quorum.protocol=TLSv1.3", "ssl.context.supplier.class=a.B", "ssl.authProvider=own",
		"ssl.clientHostnameVerification=true", "admin.forceHttps=true", "admin.needClientAuth=true",
	} {
		_, _, err := build(t, minimal+line)
		key, _, _ := strings.Cut(strings.TrimPrefix(line, "zookeeper."), "=")
		require.ErrorContains(t, err, "zoo.cfg:3: "+key+" restricts access")
		require.NotContains(t, err.Error(), "hunter2")
	}
	for _, line := range []string{
		"quorum.auth.enableSasl=false", "ssl.crl=true\nssl.crl=false", "ssl.enabledProtocols=TLSv1.3,TLSv1.2", "ssl.ciphersuites=",
		"DigestAuthenticationProvider.enabled=true", "authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider",
	} {
		_, warnings, err := build(t, minimal+line)
		require.NoError(t, err, line)
		require.Empty(t, warnings, line)
	}
}

func TestAMisspelledKeyStopsTheStart(t *testing.T) {
	for typed, meant := range map[string]string{
		"clientportaddress": "clientPortAddress", "-Dzookeeper.clientPortAddress": "clientPortAddress", "clientPortAdress": "clientPortAddress",
		"sslquorum": "sslQuorum", "sslQourum": "sslQuorum", "ssl.keyStorr.location": "ssl.keyStore.location", "client_port": "clientPort",
	} {
		_, _, err := build(t, minimal+typed+"=true")
		require.EqualError(t, err, "zoo.cfg:3: "+typed+": there is no such setting; did you mean "+meant+"?")
	}
}
