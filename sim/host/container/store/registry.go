package store

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/google/go-containerregistry/pkg/authn"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

func (s Store) pull(n named) (*container.Image, error) {
	image, err := remoteImage(n)
	if err != nil {
		return nil, err
	}
	return s.add(image, "pulling "+n.reference.String())
}

func remoteImage(n named) (v1.Image, error) {
	found, err := remote.Get(n.reference, remote.WithAuthFromKeychain(authn.DefaultKeychain), remote.WithUserAgent("zoobreak"))
	if err != nil {
		return nil, explainPull(n.reference.Context().RegistryStr(), err)
	}
	if !found.MediaType.IsIndex() {
		return found.Image()
	}
	index, err := found.ImageIndex()
	if err != nil {
		return nil, err
	}
	return choose(index, "", maxNesting)
}

func explainPull(registry string, err error) error {
	if refusal := new(transport.Error); errors.As(err, &refusal) {
		switch refusal.StatusCode {
		case http.StatusNotFound:
			return fmt.Errorf("%s has no such image or tag", registry)
		case http.StatusUnauthorized, http.StatusForbidden:
			return fmt.Errorf("%s denies access to it; check the name, or use docker login or podman login", registry)
		}
	}
	return fmt.Errorf("it cannot be pulled from %s: %w", registry, err)
}
