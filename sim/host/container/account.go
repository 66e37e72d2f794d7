package container

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// Account is the user as which a container starts.
type Account struct {
	UID, GID uint32
	Home     string
}

// Account looks up User, which is USER or USER:GROUP. A number needs no entry in the image.
func (s *Spec) Account() (Account, error) {
	user, group, _ := strings.Cut(s.User, ":")
	uid, gid, home := cmp.Or(user, "0"), "0", "/"
	if entry := s.entry("/etc/passwd", uid); len(entry) > 5 {
		uid, gid, home = entry[2], entry[3], entry[5]
	}
	if group != "" {
		gid = group
		if entry := s.entry("/etc/group", group); entry != nil {
			gid = entry[2]
		}
	}
	u, err := parseID(uid)
	if err != nil {
		return Account{}, fmt.Errorf("the image %s has no user %q", s.Image.Name, user)
	}
	g, err := parseID(gid)
	if err != nil {
		return Account{}, fmt.Errorf("the image %s has no group %q", s.Image.Name, gid)
	}
	return Account{u, g, home}, nil
}

func parseID(id string) (uint32, error) {
	if id == "root" {
		return 0, nil
	}
	n, err := strconv.ParseUint(id, 10, 31)
	return uint32(n), err
}

// entry returns the fields of the first line that has a name or an id, or nil.
func (s *Spec) entry(file, key string) []string {
	content, _ := s.readSmallFile(file) // an image need not have it
	for line := range strings.Lines(string(content)) {
		if fields := strings.Split(strings.TrimSpace(line), ":"); len(fields) > 2 && (fields[0] == key || fields[2] == key) {
			return fields
		}
	}
	return nil
}
