package main

import (
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt"
)

// faulty has a line for each mistake: its name, and its functions as FILE:NAME.
//
//go:embed faulty.txt
var faulty string

// score counts stalls.
type score struct{ right, all int }

func (s score) plus(right bool) score {
	s.all++
	if right {
		s.right++
	}
	return s
}

type scores struct {
	bySign       map[int]score
	first, shown score
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: leads FOLDER")
	}
	s := &scores{bySign: map[int]score{}}
	for line := range strings.Lines(faulty) {
		words := strings.Fields(line)
		if err := s.addMistake(filepath.Join(os.Args[1], words[0]), words[1:]); err != nil {
			log.Fatal("leads: ", err)
		}
	}
	if s.first.all == 0 {
		log.Fatal("leads: no finding of a known mistake has a lead in ", os.Args[1])
	}
	fmt.Println("\n| sign, by its rank | stalls with it | it names a faulty function |\n|---|---|---|")
	for _, sign := range slices.Sorted(maps.Keys(s.bySign)) {
		fmt.Printf("| %d | %d | %d |\n", sign, s.bySign[sign].all, s.bySign[sign].right)
	}
	fmt.Printf("\nOf %d stalls, the first lead is right in %d, and some lead of the report in %d.\n", s.first.all, s.first.right, s.shown.right)
}

func (s *scores) addMistake(folder string, functions []string) error {
	return filepath.WalkDir(folder, func(file string, e fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist): // it was not hunted
			return nil
		case err != nil || e.Name() != hunt.FindingFile:
			return err
		}
		return s.addFinding(filepath.Base(folder), filepath.Dir(file), functions)
	})
}

// addFinding counts the first lead of each sign, because a report shows no other.
func (s *scores) addFinding(mistake, dir string, functions []string) error {
	f, err := hunt.Open(dir)
	if err != nil {
		return err
	}
	shown, others := f.Leads()
	if len(shown) == 0 {
		return nil
	}
	rightBySign, helps := map[int]bool{}, false
	for i, l := range slices.Concat(shown, others) {
		if _, counted := rightBySign[l.Sign]; !counted {
			right := names(l.Calls, functions)
			rightBySign[l.Sign], s.bySign[l.Sign] = right, s.bySign[l.Sign].plus(right)
			helps = helps || right && i < len(shown)
		}
	}
	s.first, s.shown = s.first.plus(rightBySign[shown[0].Sign]), s.shown.plus(helps)
	fmt.Println(mistake, rightBySign)
	return nil
}

// names reports whether a lead's line, or its caller, is in one of the functions.
func names(calls []recorded.Line, functions []string) bool {
	return slices.ContainsFunc(calls[:min(2, len(calls))], func(l recorded.Line) bool {
		return slices.Contains(functions, path.Base(l.File)+":"+l.Function[strings.LastIndex(l.Function, ".")+1:])
	})
}
