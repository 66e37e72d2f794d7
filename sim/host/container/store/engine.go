package store

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

// An engine is asked through its command, which knows the user's contexts and sockets. Podman needs no service then.

// noSuchImage matches how Docker and Podman say that they lack an image. Their exit codes do not tell that from a failure.
var noSuchImage = regexp.MustCompile(`(?i)no such (image|object)|image not (known|found)|(failed|unable) to find (image|a name)`)

// imageID returns "" if the engine is not installed or lacks the image, and an error if it cannot tell.
func imageID(engine string, n named) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	var complaint bytes.Buffer
	inspect := exec.CommandContext(ctx, engine, "image", "inspect", "--format", "{{.Id}}", "--", n.reference.String())
	inspect.WaitDelay, inspect.Stderr = time.Second, &complaint
	id, err := inspect.Output()
	switch {
	case err == nil:
		return strings.TrimSpace(string(id)), nil
	case errors.Is(err, exec.ErrNotFound) || errors.Is(err, os.ErrNotExist) || noSuchImage.Match(complaint.Bytes()):
		return "", nil
	}
	return "", fmt.Errorf("%s image inspect: %w: %.300q", engine, cmp.Or(ctx.Err(), err), bytes.TrimSpace(complaint.Bytes()))
}

// localImage is an image in an engine. Without an id, none has it.
type localImage struct {
	engine, id string
	failure    error // of the first engine that could not tell whether it has the image
}

// askEngines fails if the engine from which the cached image came does, because that may have a newer build.
// The failure of another is no error: many machines have the command docker, and no daemon.
func (s Store) askEngines(n named, cached origin) (local localImage, err error) {
	for _, engine := range s.Engines {
		id, err := imageID(engine, n)
		if id != "" {
			return localImage{engine: engine, id: id}, nil
		}
		if err != nil && engine == cached.Engine {
			return local, err
		}
		local.failure = cmp.Or(local.failure, err)
	}
	if cached.EngineID != "" && cached.Engine == "" { // earlier releases did not record which engine it was
		return local, local.failure
	}
	return local, nil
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
