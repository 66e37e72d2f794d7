package main

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports/ui"
)

func uiCommand() *cobra.Command {
	address := "127.0.0.1:0"
	c := &cobra.Command{
		Use: "ui [DIR]", Short: "Watch a hunt and read its findings in a browser", Args: cobra.MaximumNArgs(1),
		Long: `Ui serves a directory of findings (default: zoobreak-out), with the progress of a hunt that is running there.
The URL that it prints contains a token, which gives read-only access. It runs until Ctrl-C or SIGTERM.`,
		RunE: func(c *cobra.Command, args []string) error { return watch(c, args, address) },
	}
	c.Flags().StringVar(&address, "address", address, "`IP:PORT` to listen on; port 0 picks a free port")
	return c
}

func watch(c *cobra.Command, args []string, address string) error {
	s, err := openUI(filepath.Clean(append(args, defaultOut)[0]))
	if err != nil {
		return err
	}
	defer s.Close()
	return listen(c, s, address, "")
}

// listen serves until somebody ends it, and tells where to begin.
func listen(c *cobra.Command, s *ui.Server, address, page string) error {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return usage("--address: %v", err)
	}
	ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := tellURL(c, s.URL(l.Addr())+page); err != nil {
		return internal(err)
	}
	return internal(s.Serve(ctx, l))
}

// openUI opens a directory of findings.
func openUI(dir string) (*ui.Server, error) {
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil, usage("there is no directory %s; give the one that a hunt has written, or create it to watch the next hunt", dir)
	}
	if _, err := os.Stat(filepath.Join(dir, hunt.FindingFile)); err == nil {
		return nil, usage("%s is one finding; ui needs the directory that contains it: %s", dir, filepath.Dir(dir))
	}
	s, err := ui.New(dir)
	if err != nil {
		return nil, usage("%v", err)
	}
	return s, nil
}

func tellURL(c *cobra.Command, url string) error {
	if asJSON(c) {
		return printJSON(c, map[string]string{"type": "ui", "url": url})
	}
	_, err := fmt.Fprintln(c.OutOrStdout(), url)
	return err
}
