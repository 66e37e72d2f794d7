package compose

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// appliedKeys have their effect, or checkValues refuses the values that would not.
var appliedKeys = strings.Fields(`- #extensions name profiles extends image platform pull_policy entrypoint command environment env_file user working_dir
	init restart stop_signal stop_grace_period healthcheck depends_on deploy scale volumes tmpfs configs secrets hostname domainname container_name networks links extra_hosts`)

// ignoredKeys concern the real machine, its privileges and its resources, or the tools around Compose.
var ignoredKeys = strings.Fields(`ports expose build dockerfile develop attach pull_refresh_after network_mode ipc
	annotations labels label_file logging log_driver log_opt stdin_open tty read_only
	cap_add cap_drop privileged security_opt group_add userns_mode runtime isolation cgroup cgroup_parent sysctls ulimits pids_limit
	blkio_config cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpus cpuset cpu_shares storage_opt volume_driver
	mem_limit mem_reservation memswap_limit mem_swappiness oom_kill_disable oom_score_adj shm_size dns dns_opt dns_search mac_address`)

const ownHost = "each service has a simulated host of its own"

// leaveOut is the remedy for a service that watches the real machine, as monitors and proxies do.
const leaveOut = "if the test does not need this service, list it under compose.without in a scenario file"

// refusals explain the keys that are likely to be met. All other keys are refused too.
var refusals = map[string]string{
	"pid": ownHost, "uts": ownHost, "net": ownHost,
	"devices": "a simulated host has no real devices", "gpus": "a simulated host has no real devices",
	"volumes_from":   "list the volumes themselves",
	"external_links": "no container outside the file can be reached",
	"use_api_socket": "no container engine runs in the simulation",
	"pre_start":      "hooks are not run; give the role an init in the scenario file",
	"post_start":     "hooks are not run; write setup in the scenario file",
	"pre_stop":       "hooks are not run",
}

// keyError is a key of a service that cannot have its effect.
func keyError(service, key string, err error) error {
	return fmt.Errorf("services.%s.%s: %w", service, key, err)
}

// keysOf returns the keys that are set.
func keysOf[T types.ServiceConfig | types.DeployConfig](s T) (keys []string) {
	value := reflect.ValueOf(s)
	for _, f := range reflect.VisibleFields(value.Type()) {
		field := value.FieldByIndex(f.Index)
		isEmpty := field.IsZero() || (field.Kind() == reflect.Map || field.Kind() == reflect.Slice) && field.Len() == 0
		if key, _, _ := strings.Cut(f.Tag.Get("yaml"), ","); key != "" && !isEmpty {
			keys = append(keys, key)
		}
	}
	return keys
}

func (c *converter) checkKeys(s types.ServiceConfig) error {
	for _, key := range keysOf(s) {
		if slices.Contains(ignoredKeys, key) {
			c.ignored[key] = true
		} else if !slices.Contains(appliedKeys, key) {
			return keyError(s.Name, key, errors.New(cmp.Or(refusals[key], "it is not simulated")))
		}
	}
	for _, key := range keysOf(*cmp.Or(s.Deploy, &types.DeployConfig{})) {
		if !slices.Contains([]string{"replicas", "restart_policy", "update_config", "#extensions"}, key) {
			c.ignored["deploy."+key] = true
		}
	}
	if s.PullPolicy == types.PullPolicyAlways {
		c.ignored["pull_policy (use --pull)"] = true
	}
	if key, err := checkValues(s); err != nil {
		return keyError(s.Name, key, err)
	}
	return nil
}

func fitsThisMachine(platform string) bool {
	_, processor, _ := strings.Cut(platform, "/")
	processor = strings.NewReplacer("x86_64", "amd64", "aarch64", "arm64").Replace(processor)
	return processor == "" || strings.HasPrefix(processor, runtime.GOARCH)
}

func checkValues(s types.ServiceConfig) (key string, err error) {
	if !slices.Contains([]string{"", "bridge", "default"}, s.NetworkMode) {
		return "network_mode", fmt.Errorf("%q is not simulated: %s, which the others reach by the service's name", s.NetworkMode, ownHost)
	}
	if !fitsThisMachine(s.Platform) {
		return "platform", fmt.Errorf("it is %s, and here zoobreak runs only linux/%s", s.Platform, runtime.GOARCH)
	}
	if !slices.Contains([]string{"", "private", "shareable"}, s.Ipc) {
		return "ipc", errors.New(ownHost)
	}
	if s.GetScale() > maxReplicas {
		return "deploy.replicas", fmt.Errorf("%d is more than %d", s.GetScale(), maxReplicas)
	}
	return "", nil
}

// maxReplicas is the most processes that a role can have.
const maxReplicas = 64
