package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

// config is what a replica needs of the world.
type config struct {
	servers []string                                            // of ZooKeeper
	at      string                                              // where to serve
	dial    zk.Dialer                                           // net.DialTimeout, but for tests
	listen  func(network, address string) (net.Listener, error) // net.Listen, but for tests
	log     zk.Logger
	blind   bool // the mistake: it goes on after an error, and writes without looking whether somebody else has written
}

func main() {
	servers := flag.String("zookeeper", "127.0.0.1:2181", "the servers of ZooKeeper, with commas")
	at := flag.String("listen", ":8080", "where to serve")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	c := config{servers: strings.Split(*servers, ","), at: *at, dial: net.DialTimeout, listen: net.Listen, log: log.Default()}
	if err := run(ctx, c); err != nil {
		log.Fatal(err)
	}
}

// run serves until the context ends.
func run(ctx context.Context, c config) error {
	l, err := c.listen("tcp", c.at)
	if err != nil {
		return err
	}
	o := newOffice(c.blind)
	server := &http.Server{Handler: o}
	go server.Serve(l)
	defer server.Close()
	for ctx.Err() == nil {
		if err := campaign(ctx, c, o); err != nil {
			c.log.Printf("the election begins anew: %v", err)
			time.Sleep(200 * time.Millisecond) // while ZooKeeper is down, each attempt fails at once
		}
	}
	return nil
}

// campaign waits until this replica leads, and lets it hand out tickets until something is wrong.
func campaign(ctx context.Context, c config, o *office) error {
	conn, _, err := zk.Connect(c.servers, 4*time.Second, zk.WithDialer(c.dial), zk.WithLogger(c.log))
	if err != nil {
		return err
	}
	session, end := context.WithCancel(ctx)
	defer end()
	unused := context.AfterFunc(session, conn.Close)
	defer func() {
		if unused() {
			conn.Close()
		}
	}()
	// After a lost reply, Lock can wait for ever behind a node of its own. The end of the session removes that.
	timeout := time.AfterFunc(10*time.Second, end)
	err = zk.NewLock(conn, "/leader", zk.WorldACL(zk.PermAll)).Lock()
	if !timeout.Stop() {
		return errors.New("another replica still leads")
	}
	if err != nil {
		return err
	}
	return o.open(ctx, conn)
}
