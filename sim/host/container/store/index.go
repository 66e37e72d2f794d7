package store

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// maxNesting bounds the indexes within an index.
const maxNesting = 4

// choose returns the image of an index that has the right platform, and the tag if one is given.
// Of several variants it takes the lowest, so the choice does not depend on the real processor.
func choose(index v1.ImageIndex, tag string, nesting int) (v1.Image, error) {
	manifest, err := index.IndexManifest()
	if err != nil {
		return nil, fmt.Errorf("its index cannot be read: %w", err)
	}
	var fitting []v1.Descriptor
	var tags, platforms []string
	for _, d := range manifest.Manifests {
		tags = append(tags, tagOf(d))
		switch {
		case tag != "" && !hasTag(d, tag):
		case d.Platform == nil || d.Platform.Satisfies(platform):
			fitting = append(fitting, d)
		case d.Platform.OS != "unknown": // that is an attestation
			platforms = append(platforms, d.Platform.String())
		}
	}
	sorting.Stable(fitting, func(a, b v1.Descriptor) int { return cmp.Compare(levelOf(a.Platform), levelOf(b.Platform)) })
	isOther := func(d v1.Descriptor) bool { return d.Digest != fitting[0].Digest && tagOf(d) != tagOf(fitting[0]) }
	switch {
	case len(fitting) == 0 && len(platforms) > 0:
		return nil, wrongPlatform(platforms...)
	case len(fitting) == 0 && tag == "" || nesting == 0:
		return nil, errors.New("its index has no image")
	case len(fitting) == 0 || slices.ContainsFunc(fitting, isOther):
		return nil, whichTag(tags)
	case !fitting[0].MediaType.IsIndex():
		return index.Image(fitting[0].Digest)
	}
	inner, err := index.ImageIndex(fitting[0].Digest)
	if err != nil {
		return nil, err
	}
	return choose(inner, "", nesting-1)
}

func tagOf(d v1.Descriptor) string { return d.Annotations["org.opencontainers.image.ref.name"] }

// hasTag also accepts the NAME:TAG under which Docker has saved an image.
func hasTag(d v1.Descriptor, tag string) bool {
	saved, err := name.NewTag(d.Annotations["io.containerd.image.name"])
	wanted, _ := name.NewTag(tag) // an invalid one matches none
	return tag == tagOf(d) || err == nil && saved.Name() == wanted.Name()
}

// baseline is the variant that every processor of this architecture runs.
var baseline = map[string]string{"amd64": "v1", "arm64": "v8"}[platform.Architecture]

func levelOf(p *v1.Platform) string {
	if p == nil {
		return baseline
	}
	return cmp.Or(p.Variant, baseline)
}

func isBaseline(p *v1.Platform) bool {
	return p != nil && p.Satisfies(platform) && levelOf(p) == baseline
}

func whichTag(tags []string) error {
	return fmt.Errorf("write PATH:TAG with one of its tags: %s", strings.Join(tags, ", "))
}
