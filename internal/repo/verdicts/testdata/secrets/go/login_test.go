package login

import (
	"flag"
	"net/url"
	"os"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/zootest"
)

var given = flag.String("password", "", "one more")

func TestLogin(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, _, _ := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer conn.Close()
		u, _ := url.Parse(os.Getenv("DATABASE"))
		inURL, _ := u.User.Password()
		all := "open-marker Zq7source9Xk " + os.Getenv("DB_PASSWORD") + " " + inURL + " " + *given + " " + os.Getenv("SENT")
		p.Printf("has %s", all)
		conn.AddAuth("digest", []byte("app:Zq7source9Xk"))
		conn.Create("/a", []byte("sent "+all), 0, zk.AuthACL(zk.PermAll))
		t.Error("refused " + all)
	})
}
