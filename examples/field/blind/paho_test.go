//go:build zoobreak_exact

package blind

import (
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/zootest"
)

var reconnects = zootest.Promise{ID: "reconnects", Quote: "With AutoReconnect, a client works again after an outage.", Class: outcome.Bug}

func TestPaho(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "broker", Count: 1, Disk: true, Command: &zootest.Command{
			Args:  []string{"/usr/sbin/mosquitto", "-c", "/simdisk/mosquitto.conf"},
			Files: map[string]string{"mosquitto.conf": "user root\nlistener 1883\nallow_anonymous true\n"},
		}}},
		Clients: []zootest.Role{{Name: "chat", Count: 2, Run: chat}},
		Settle:  2 * time.Minute,
	}, zootest.Judge(reconnects.Checker()), zootest.Expect("reconnects"))
}

// chat publishes to a topic to which all clients subscribe.
func chat(p *zootest.Process) {
	client := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://broker1:1883").SetClientID(p.Name()).
		SetKeepAlive(2 * time.Second).SetPingTimeout(time.Second).SetWriteTimeout(time.Second).SetConnectTimeout(2 * time.Second).
		SetConnectRetry(true).SetConnectRetryInterval(time.Second).SetMaxReconnectInterval(time.Second).
		SetConnectionLostHandler(func(_ mqtt.Client, err error) { p.Printf("connection lost: %v", err) }).
		SetOnConnectHandler(func(c mqtt.Client) { c.Subscribe("chat", 1, func(mqtt.Client, mqtt.Message) {}) }))
	client.Connect().Wait()
	defer client.Disconnect(250)
	for ; p.Running(); time.Sleep(20 * time.Millisecond) {
		client.Publish("chat", 1, false, "hello")
	}
	for start := time.Now(); time.Since(start) < time.Minute; time.Sleep(time.Second) {
		if token := client.Publish("chat", 1, false, "bye"); token.WaitTimeout(time.Second) && token.Error() == nil {
			reconnects.Looked(p, "")
			return
		}
	}
	reconnects.Looked(p, "no message was acknowledged in the minute after the faults")
}
