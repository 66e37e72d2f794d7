package inputs

import (
	"encoding/base64"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// Sums identifies the inputs of a run. A finding has Files, and a kept plan has Packed.
type Sums struct {
	Processor string `json:"processor"`
	Files     []File `json:"files,omitempty"`
	// Packed has five bytes for each file, in base64: three of a hash of its name, and two of a hash of its sum.
	// A replay reads the same files, so it can supply the names.
	Packed string `json:"packed,omitempty"`
}

// File is a real file that a run has read.
type File struct {
	Name string `json:"name"` // as in recorded.Input
	Sum  string `json:"crc32c"`
}

// A JVM alone reads 150 MB. The sums only have to reveal accidents, so they use the checksum that processors compute.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Sum reads the files of a run. It returns nil if there are none.
func Sum(read []recorded.Input) *Sums {
	if len(read) == 0 {
		return nil
	}
	s := &Sums{Processor: Processor()}
	for _, in := range read {
		sum, _ := sumInput(in)
		s.Files = append(s.Files, File{in.Name, sum})
	}
	return s
}

func sumInput(in recorded.Input) (sum string, size int64) {
	if in.Listing != "" {
		return fmt.Sprintf("%08x", crc32.Checksum([]byte(in.Listing), castagnoli)), 0
	}
	return sumFile(in.Path)
}

// sumFile returns an empty sum for a file that can no longer be read.
func sumFile(path string) (sum string, size int64) {
	f, err := os.Open(path)
	if err != nil {
		return "", 0
	}
	defer f.Close()
	h := crc32.New(castagnoli)
	if size, err = io.Copy(h, f); err != nil {
		return "", 0
	}
	return fmt.Sprintf("%08x", h.Sum32()), size
}

// Processor returns the model, and a sum of its features: virtual machines of one model differ in those.
func Processor() string {
	text, _ := os.ReadFile("/proc/cpuinfo") // without it, all processors are alike
	first, _, _ := strings.Cut(string(text), "\n\n")
	fields := map[string]string{}
	for line := range strings.Lines(first) {
		name, value, _ := strings.Cut(line, ":")
		fields[strings.TrimSpace(name)] = strings.TrimSpace(value)
	}
	model, features := abi.Processor(fields)
	return fmt.Sprintf("%s, features %08x", model, crc32.Checksum([]byte(features), castagnoli))
}

// fingerprint is the packed form of a File. Stored plans depend on how it is computed.
type fingerprint [5]byte

type nameHash [3]byte

func (f fingerprint) name() nameHash { return nameHash(f[:]) }

func (f File) fingerprint() fingerprint {
	name, sum := crc32.ChecksumIEEE([]byte(f.Name)), crc32.ChecksumIEEE([]byte(f.Sum))
	return fingerprint{byte(name >> 16), byte(name >> 8), byte(name), byte(sum >> 8), byte(sum)}
}

func (s *Sums) fingerprints() (all []fingerprint) {
	const size = len(fingerprint{})
	packed, _ := base64.StdEncoding.DecodeString(s.Packed) // damage must not keep the plan from running
	for ; len(packed) >= size; packed = packed[size:] {
		all = append(all, fingerprint(packed))
	}
	for _, f := range s.Files {
		all = append(all, f.fingerprint())
	}
	return all
}

// Pack returns the form for a kept plan. S may be nil.
func (s *Sums) Pack() *Sums {
	if s == nil {
		return nil
	}
	var packed []byte
	for _, f := range s.fingerprints() {
		packed = append(packed, f[:]...)
	}
	return &Sums{Processor: s.Processor, Packed: base64.StdEncoding.EncodeToString(packed)}
}
