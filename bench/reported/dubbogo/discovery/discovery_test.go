package discovery

import (
	"strings"
	"testing"
	"time"

	"dubbo.apache.org/dubbo-go/v3/common"
	"dubbo.apache.org/dubbo-go/v3/common/extension"
	"dubbo.apache.org/dubbo-go/v3/registry"
	_ "dubbo.apache.org/dubbo-go/v3/registry/zookeeper"
	gxset "github.com/dubbogo/gost/container/set"
	"github.com/dubbogo/gost/gof/observer"

	"github.com/zoobreak/zoobreak/zootest"
)

type consumer struct {
	registry.ServiceInstancesChangedListener
	p *zootest.Process
}

func (c *consumer) GetServiceNames() *gxset.HashSet { return gxset.NewSet("shop") }

func (c *consumer) OnEvent(e observer.Event) error {
	var ids []string
	for _, instance := range e.(*registry.ServiceInstancesChangedEvent).Instances {
		ids = append(ids, instance.GetID())
	}
	c.p.ViewChildren("/services/shop", ids)
	return nil
}

// Two providers stay registered, and a consumer knows who is.
func TestDiscovery(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 3, Kills: true, Pauses: true}, func(p *zootest.Process) {
		url, _ := common.NewURL("registry://zk:2181", common.WithParamsValue("registry", "zookeeper"), common.WithLocation(strings.Join(p.Servers(), ",")))
		var discovery registry.ServiceDiscovery
		until(p, "connect", func() (err error) { discovery, err = extension.GetServiceDiscovery(url); return })
		if discovery == nil {
			return
		}
		if p.Index() == 1 {
			p.ViewChildren("/services/shop", nil)
			until(p, "listen", func() error { return discovery.AddListener(&consumer{p: p}) })
			<-p.Context().Done()
		} else {
			me := &registry.DefaultServiceInstance{ServiceName: "shop", Host: p.Host(), Port: 20000, Metadata: map[string]string{"v": "1"}}
			until(p, "register", func() error { return discovery.Register(me) })
			p.Registered("/services/shop")
			<-p.Context().Done()
			p.Attempt("unregister", func() error { return discovery.Unregister(me) })
		}
		discovery.Destroy()
	}, zootest.Setting("processes", "true"))
}

func until(p *zootest.Process, name string, call func() error) {
	for p.Running() && p.Attempt(name, call) != nil {
		time.Sleep(time.Second)
	}
}
