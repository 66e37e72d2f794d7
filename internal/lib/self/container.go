package self

import (
	"fmt"
	"path/filepath"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
)

// InContainer returns the advice for a host without the simulator: the command that runs a line of shell in the current
// directory under Linux. No image is published, so it builds that of the dev container from the source.
func InContainer(line string) string {
	source, known := BuiltIn()
	if !known {
		source = "/your/clone/of/zoobreak"
	}
	image := cmdline.Program("docker").With("build", "-q", "-f", filepath.Join(source, ".devcontainer", "Dockerfile"), source)
	mounts := `-v "$PWD:$PWD"`
	if cwd, _ := filepath.Abs("."); cwd != source { // go.mod or requirements.txt may name the source by its path
		mounts += " -v " + cmdline.Quote(source+":"+source)
	}
	const format = `To run it in a Linux container (not tried on a Mac): docker run --rm %s -w "$PWD" "$(%s)" sh -c %s`
	return fmt.Sprintf(format, mounts, image, cmdline.Quote(line))
}
