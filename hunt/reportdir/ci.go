package reportdir

import (
	"os"
	"slices"
)

// MayBeLost reports whether this is a build server, which may not keep the files of a finding. A plan is then printed too.
func MayBeLost() bool {
	return slices.ContainsFunc([]string{"CI", "GITHUB_ACTIONS", "JENKINS_URL", "TF_BUILD", "TEAMCITY_VERSION"}, func(variable string) bool {
		return !slices.Contains([]string{"", "0", "false"}, os.Getenv(variable))
	})
}
