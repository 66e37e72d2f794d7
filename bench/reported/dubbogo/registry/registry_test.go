package registry_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/apache/dubbo-go/common"
	"github.com/apache/dubbo-go/common/extension"
	"github.com/apache/dubbo-go/registry"
	_ "github.com/apache/dubbo-go/registry/zookeeper"
	"github.com/apache/dubbo-go/remoting"

	"github.com/zoobreak/zoobreak/zootest"
)

type listener func(*registry.ServiceEvent)

func (l listener) Notify(e *registry.ServiceEvent) { l(e) }

func connect(p *zootest.Process, role int) registry.Registry {
	url, _ := common.NewURL("registry://zk:2181", common.WithParamsValue("registry.role", fmt.Sprint(role)), common.WithLocation(strings.Join(p.Servers(), ",")))
	for ; ; time.Sleep(time.Second) {
		if r, err := extension.GetRegistry("zookeeper", &url); err == nil {
			return r
		}
	}
}

// Two providers start one after the other. The consumer comes to know both.
func TestDiscovery(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 3}, func(p *zootest.Process) {
		url, _ := common.NewURL(fmt.Sprintf("dubbo://%s:%d/Greeter?interface=Greeter", p.Host(), p.Index()), common.WithMethods([]string{"Greet"}))
		if p.Index() == 1 {
			r, known := connect(p, common.CONSUMER), map[string]bool{}
			for r.Register(url) != nil && p.Running() {
				time.Sleep(time.Second)
			}
			p.Eventually("it knows both providers", false)
			go r.Subscribe(&url, listener(func(e *registry.ServiceEvent) {
				known[e.Service.Port] = e.Action != remoting.EventTypeDel
				p.Eventually("it knows both providers", known["2"] && known["3"])
			}))
		} else {
			time.Sleep(time.Duration(p.Index()-2) * 6 * time.Second)
			for r := connect(p, common.PROVIDER); r.Register(url) != nil && p.Running(); {
				time.Sleep(time.Second)
			}
		}
		<-p.Context().Done()
	}, zootest.Setting("processes", "true"))
}
