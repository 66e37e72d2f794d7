package main

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/server"
)

// startFailure returns the text of an error of server.Start. One about Apache's data ends with the commands that resolve it.
func startFailure(err error) string {
	var unread *server.ApacheDataError
	var missing *zkdata.MissingLogError
	switch {
	case errors.As(err, &unread):
		flags := []string{"--import", unread.DataDir}
		if unread.LogDir != "" {
			flags = append(flags, "--import-log", unread.LogDir)
		}
		return fmt.Sprintf("%s holds data of Apache ZooKeeper, which this server reads only by an import.\nTo start from that data: %s\nTo start empty: %s",
			unread.Found, sameCommandWith(flags...), sameCommandWith("--import", server.None))
	case errors.As(err, &missing):
		return fmt.Sprintf("import: %s.\nIf ZooKeeper has a dataLogDir: %s\nTo do without those changes: %s",
			missing.Problem, sameCommandWith("--import-log", "DIR"), sameCommandWith("--import-log", server.None))
	}
	return err.Error()
}

// sameCommandWith returns the running command with more flags, which override its own.
func sameCommandWith(flags ...string) string {
	line := "zoobreak"
	for _, word := range slices.Concat(os.Args[1:], flags) {
		line += " " + cmdline.Quote(word)
	}
	return line
}
