package worker

import (
	"crypto/rand"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/sim/exact/layer"
)

// privateLayer is the directory to which a worker's repeated set-up writes. Only a worker that needs it creates it.
type privateLayer string

func newLayer() privateLayer {
	return privateLayer(filepath.Join(os.TempDir(), "zoobreak-worker-"+rand.Text()))
}

func (l privateLayer) variables() []string {
	all := []string{layer.DirEnv + "=" + string(l)}
	if cache, err := os.UserCacheDir(); err == nil {
		all = append(all, layer.CacheEnv+"="+filepath.Join(cache, "zoobreak"))
	}
	return all
}

// remove also removes the real temporary files that the worker has noted. What cannot be removed stays in the temporary directory.
func (l privateLayer) remove() {
	noted := filepath.Join(string(l), layer.Temporaries)
	links, _ := os.ReadDir(noted)
	for _, link := range links {
		if file, err := os.Readlink(filepath.Join(noted, link.Name())); err == nil {
			os.RemoveAll(file)
		}
	}
	os.RemoveAll(string(l))
}
