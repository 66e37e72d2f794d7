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

// TestVariables sends nothing. Its passwords are in its source, or in variables that exist only for a while.
func TestVariables(t *testing.T) {
	const password = "Zq7literal9Xk"
	early := os.Getenv("DB_PASSWORD")
	os.Unsetenv("DB_PASSWORD")
	made := func(word string) string { return "Zq7" + word + "9Xk" }
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		t.Setenv("API_TOKEN", made("setenv"))
		os.Setenv("BRIEF_TOKEN", made("brief"))
		defer os.Unsetenv("BRIEF_TOKEN")
		all := "open-marker " + password + " " + early + " " + os.Getenv("API_TOKEN") + " " + os.Getenv("BRIEF_TOKEN")
		p.Printf("has %s", all)
		t.Error("refused " + all)
		time.Sleep(time.Second)
	})
}
