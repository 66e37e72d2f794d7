package view

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

// FromEnvironment returns the Config of the user who runs this process.
func FromEnvironment() Config { return Config{Home: os.Getenv("HOME"), Path: os.Getenv("PATH")} }

// AddTemporary adds to Others the directories of os.MkdirTemp that the texts name. Go tests build their programs there.
func (c *Config) AddTemporary(texts []string) {
	pattern := regexp.MustCompile(regexp.QuoteMeta(filepath.Clean(os.TempDir())) + `/[^/\s:]*\d{5}\b`)
	for _, text := range texts {
		for _, dir := range pattern.FindAllString(text, -1) {
			if !slices.Contains(c.Others, dir) {
				c.Others = append(c.Others, dir)
			}
		}
	}
}
