package processes

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheRootOfAProject(t *testing.T) {
	const module = "shop/services/app"
	for name, c := range map[string]struct {
		files map[string]string
		want  string
	}{
		"a build file in each folder": {map[string]string{"shop/pom.xml": "", "shop/services/pom.xml": ""}, "shop"},
		"grouped by Gradle":           {map[string]string{"shop/settings.gradle.kts": ""}, "shop"},
		"grouped by Maven":            {map[string]string{"shop/pom.xml": "<module> services/app/ </module>"}, "shop"},
		"grouped by sbt":              {map[string]string{"shop/build.sbt": `project.in(file("services/app"))`}, "shop"},
		"a POM of other modules":      {map[string]string{"shop/pom.xml": "<module>services/application</module>"}, module},
		"a Gradle build of its own":   {map[string]string{"shop/settings.gradle": "", module + "/settings.gradle": ""}, module},
	} {
		top := t.TempDir()
		require.NoError(t, os.MkdirAll(filepath.Join(top, module), 0o777))
		for file, text := range c.files {
			require.NoError(t, os.WriteFile(filepath.Join(top, file), []byte(text), 0o666))
		}
		require.Equal(t, filepath.Join(top, c.want), projectRoot(filepath.Join(top, module)), name)
	}
}
