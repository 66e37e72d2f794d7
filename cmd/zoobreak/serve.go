package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/signal"
	"runtime/debug"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/server/control"
	"github.com/zoobreak/zoobreak/server/faults"
	"github.com/zoobreak/zoobreak/server/zoocfg"
)

// serveFlags is what the command line says.
type serveFlags struct {
	dev, faults          bool
	data, client, id     string
	admin, log           string
	importDir, importLog string
	version, jaas        string
	servers, set         []string

	temporary string // the data directory of --dev, which any dataDir overrides
}

func serveCommand() *cobra.Command {
	var f serveFlags
	c := &cobra.Command{
		Use: "serve [FILE]", Short: "Run a ZooKeeper-compatible server on this machine", Args: cobra.MaximumNArgs(1),
		Long: "Serve runs one server, alone or as one of an ensemble, until SIGTERM or Ctrl-C. FILE is a zoo.cfg;\n" +
			"flags override it. The client address is printed once the server is ready.",
		Example: "  zoobreak serve --dev\n  zoobreak serve zoo.cfg\n  zoobreak serve --data d1 --client 127.0.0.1:2181 --id 1 --server 1=127.0.0.1:2888:3888 --server 2=127.0.0.1:2889:3889 --server 3=127.0.0.1:2890:3890",
		RunE:    func(c *cobra.Command, files []string) error { return serve(c, f, files) },
	}
	c.Flags().BoolVar(&f.dev, "dev", false, "run one development server on loopback, with all four-letter words and the admin\nendpoint; its data is temporary unless --data or dataDir is given")
	c.Flags().BoolVar(&f.faults, "faults", false, "with --dev: let tests inject faults over HTTP on loopback, using the printed token")
	c.Flags().StringVar(&f.data, "data", "", "data directory (dataDir)")
	c.Flags().StringVar(&f.client, "client", "", "HOST:PORT for clients (clientPortAddress, clientPort); port 0 picks a free port")
	c.Flags().StringVar(&f.id, "id", "", "id of this server (the myid file)")
	c.Flags().StringArrayVar(&f.servers, "server", nil, "N=HOST:QUORUMPORT:ELECTIONPORT, once for each server of the ensemble (server.N)")
	c.Flags().StringArrayVar(&f.set, "set", nil, "KEY=VALUE, any setting of a zoo.cfg")
	c.Flags().StringVar(&f.admin, "admin", "", "HOST:PORT for metrics and commands over HTTP (admin.serverAddress, admin.serverPort); off by default")
	c.Flags().StringVar(&f.version, "zookeeper-version", "", "behave like this ZooKeeper release, from 3.8.0 to 3.10; default 3.8.8 (zookeeperVersion)")
	c.Flags().StringVar(&f.jaas, "jaas", "", "JAAS file with the users for SASL DIGEST-MD5 (jaas)")
	c.Flags().StringVar(&f.importDir, "import", "", "start from the znodes in this dataDir of Apache ZooKeeper, which is only read; none: start empty (importDir)")
	c.Flags().StringVar(&f.importLog, "import-log", "", "with --import: that ZooKeeper's dataLogDir, if it has one; none: accept a missing log (importLogDir)")
	c.Flags().StringVar(&f.log, "log", "text", "log format on standard error: text, json or none")
	return c
}

// settings are those of the file, then those of the flags.
func (f *serveFlags) settings(files []string) (all []zoocfg.Setting, err error) {
	add := func(where, key, value string) {
		all = append(all, zoocfg.Setting{Key: key, Value: value, Where: where})
	}
	if f.dev {
		add("--dev", "clientPortAddress", "127.0.0.1")
		add("--dev", "clientPort", "2181")
		add("--dev", "4lw.commands.whitelist", "*")
		add("--dev", "admin.enableServer", "true")
		add("--dev", "admin.serverPort", "0")
		add("--dev", "dataDir", cmp.Or(f.data, f.temporary))
	}
	for _, name := range files {
		read, err := zoocfg.ReadFile(name)
		if err != nil {
			return nil, usage("%v", err)
		}
		all = append(all, read...)
	}
	for _, s := range f.servers {
		add("--server", "server."+before(s), after(s))
	}
	for _, s := range f.set {
		if !strings.Contains(s, "=") {
			return nil, usage("--set %q is not of the form KEY=VALUE", s)
		}
		add("--set", before(s), after(s))
	}
	for _, s := range []zoocfg.Setting{
		{Where: "--data", Key: "dataDir", Value: f.data}, {Where: "--id", Key: "myid", Value: f.id},
		{Where: "--zookeeper-version", Key: "zookeeperVersion", Value: f.version}, {Where: "--jaas", Key: "jaas", Value: f.jaas},
		{Where: "--import", Key: "importDir", Value: f.importDir}, {Where: "--import-log", Key: "importLogDir", Value: f.importLog},
	} {
		if s.Value != "" {
			all = append(all, s)
		}
	}
	for _, at := range []struct{ flag, value, host, port string }{
		{"--client", f.client, "clientPortAddress", "clientPort"}, {"--admin", f.admin, "admin.serverAddress", "admin.serverPort"},
	} {
		if at.value == "" {
			continue
		}
		host, port, err := net.SplitHostPort(at.value)
		if err != nil {
			return nil, usage("%s %q is not of the form HOST:PORT", at.flag, at.value)
		}
		add(at.flag, at.host, host)
		add(at.flag, at.port, port)
		if at.flag == "--admin" {
			add(at.flag, "admin.enableServer", "true")
		}
	}
	return all, nil
}

func before(s string) string { key, _, _ := strings.Cut(s, "="); return key }
func after(s string) string  { _, value, _ := strings.Cut(s, "="); return value }

func (f *serveFlags) logger(w io.Writer) (*slog.Logger, error) {
	switch f.log {
	case "text":
		return slog.New(slog.NewTextHandler(w, nil)), nil
	case "json":
		return slog.New(slog.NewJSONHandler(w, nil)), nil
	case "none":
		return slog.New(slog.DiscardHandler), nil
	}
	return nil, usage("--log %q: it must be text, json or none", f.log)
}

func serve(c *cobra.Command, f serveFlags, files []string) error {
	log, err := f.logger(c.ErrOrStderr())
	if err != nil {
		return err
	}
	if f.faults && !f.dev {
		return usage("--faults is for development: it needs --dev")
	}
	if f.dev && f.data == "" {
		if f.temporary, err = os.MkdirTemp("", "zoobreak-dev-"); err != nil {
			return internal(err)
		}
		defer os.RemoveAll(f.temporary)
	}
	settings, err := f.settings(files)
	if err != nil {
		return err
	}
	cfg, warnings, err := zoocfg.Build(settings)
	if err != nil {
		return usage("%v", err)
	}
	for _, w := range warnings {
		log.Warn(w)
	}
	cfg.Log = log
	if f.faults {
		cfg.Faults = faults.NewMenu()
	}
	if len(files) > 0 {
		cfg.File = files[0]
	}
	ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return serveUntil(ctx, c, cfg)
}

func serveUntil(ctx context.Context, c *cobra.Command, cfg server.Config) error {
	begun := frugal()
	s, err := server.Start(cfg)
	if err != nil {
		return exit{exitUsage, startFailure(err)}
	}
	desk, err := openDesk(s, cfg.Faults)
	if err != nil {
		s.Stop()
		return internal(err)
	}
	defer desk.Close()
	ready := s.Ready()
	for {
		select {
		case <-ready:
			ready = nil
			if err := printReady(c, s.Addrs(), desk); err != nil {
				return internal(err)
			}
			begun()
		case <-ctx.Done():
			return internal(s.Stop())
		case <-s.Done():
			return internal(s.Err())
		}
	}
}

// frugal makes the collector work more often until the returned function is called. A start reads
// the log, needs it for a moment, and lets go of it; by Go's default the heap would grow to twice
// of both the state and the log, and stay there.
func frugal() (end func()) {
	usual := debug.SetGCPercent(startGCPercent)
	if usual >= 0 && usual < startGCPercent {
		debug.SetGCPercent(usual) // GOGC asks for less
	}
	return func() {
		debug.FreeOSMemory()
		debug.SetGCPercent(usual)
	}
}

// startGCPercent is how much garbage there may be during a start, in percent of what is in use.
const startGCPercent = 50

// openDesk opens the endpoint where tests ask for faults, if there is a menu.
func openDesk(s *server.Server, menu *faults.Menu) (*control.Endpoint, error) {
	if menu == nil {
		return nil, nil
	}
	return control.Open(control.New(menu, func() []*server.Server { return []*server.Server{s} }))
}

func printReady(c *cobra.Command, at server.Addrs, desk *control.Endpoint) error {
	if asJSON(c) {
		line := map[string]string{"type": "ready", "connect": at.Client, "secure": at.SecureClient, "admin": at.Admin}
		if desk != nil {
			line["faults"], line["token"] = desk.URL, desk.Token
		}
		return printJSON(c, line)
	}
	lines := cmp.Or(at.Client, at.SecureClient) + "\n"
	if desk != nil {
		lines += "faults " + desk.URL + "\ntoken " + desk.Token + "\n"
	}
	_, err := fmt.Fprint(c.OutOrStdout(), lines)
	return err
}
