package store

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/host/container"
)

// An engine is asked through its command, which knows the user's contexts and sockets. Podman needs no service then.

// imageID returns "" if the engine is not installed, does not answer, or lacks the image.
func imageID(engine string, n named) string {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	inspect := exec.CommandContext(ctx, engine, "image", "inspect", "--format", "{{.Id}}", "--", n.reference.String())
	inspect.WaitDelay = time.Second
	id, err := inspect.Output()
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(id))
}

// localImage is an image in an engine. The zero value says that none has it.
type localImage struct{ engine, id string }

func (s Store) askEngines(n named) localImage {
	for _, engine := range s.Engines {
		if id := imageID(engine, n); id != "" {
			return localImage{engine, id}
		}
	}
	return localImage{}
}

func (s Store) fromEngine(local localImage, n named) (*container.Image, error) {
	saved, err := os.CreateTemp(s.Dir, "*.partial")
	if err != nil {
		return nil, err
	}
	defer os.Remove(saved.Name())
	defer saved.Close()
	var complaint bytes.Buffer
	save := exec.Command(local.engine, "image", "save", "--", local.id)
	save.Stdout, save.Stderr = saved, &complaint
	if err := save.Run(); err != nil {
		return nil, fmt.Errorf("%s image save: %w: %s", local.engine, err, bytes.TrimSpace(complaint.Bytes()))
	}
	return s.fromArchive(file{path: saved.Name()}, fmt.Sprintf("unpacking %s from %s", n.reference, filepath.Base(local.engine)))
}
