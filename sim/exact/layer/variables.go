package layer

import "syscall"

// A pool gives these to a worker. DirEnv names the directory of the layer, which need not exist. CacheEnv names zoobreak's cache,
// whose files stay real.
const DirEnv, CacheEnv = "ZOOBREAK_LAYER", "ZOOBREAK_LAYER_CACHE"

// Temporaries is the folder in a layer's directory that has a symbolic link to each real temporary file of its worker.
const Temporaries = "temporaries"

//lint:ignore U1000 only the deterministic runtime has a layer, but no child may inherit the variables
var givenDir, givenCache = take(DirEnv), take(CacheEnv)

func take(name string) string {
	defer syscall.Unsetenv(name)
	value, _ := syscall.Getenv(name)
	return value
}
