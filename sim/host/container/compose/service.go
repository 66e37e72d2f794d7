package compose

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// Kind is the part that a service has in a run.
type Kind uint8

// The kinds.
const (
	Server Kind = iota
	Client
	Once // it runs to its end during the start
)

// Service is one service of the file.
type Service struct {
	Name       string
	Containers container.Group // its replicas

	kind          Kind
	program       string
	dependsOn     []string
	healthAwaited bool
	shared        []Volume
	references    references
}

type converter struct {
	options    Options
	file       *types.Project
	taken      variables
	running    []types.ServiceConfig
	references map[string]references // by service
	ignored    map[string]bool
	warnings   []string
}

// convert checks all keys before it opens an image, which may take minutes.
func (c *converter) convert() (all []*Service, err error) {
	for _, name := range slices.SortedFunc(maps.Keys(c.file.Services), compareNames) {
		if s := c.file.Services[name]; s.GetScale() > 0 && !slices.Contains(c.options.Without, name) {
			c.running = append(c.running, s)
			c.references[name] = c.referencesOf(s)
		}
	}
	for _, s := range c.running {
		if err := cmp.Or(c.checkKeys(s), c.checkNetwork(s)); err != nil {
			return nil, err
		}
	}
	switch {
	case len(c.file.Jobs) > 0:
		return nil, errors.New("jobs: they are not run; make them services, and list those under compose.once")
	case !slices.ContainsFunc(c.running, func(s types.ServiceConfig) bool { return c.kindOf(s.Name) == Server }):
		return nil, errors.New("services: none is left to be a server; those with a profile need compose.profiles or COMPOSE_PROFILES")
	}
	if err := c.checkSize(); err != nil {
		return nil, err
	}
	if len(c.file.Networks) > 1 {
		c.ignored["networks (all services share one)"] = true
	}
	for _, s := range c.running {
		converted, key, err := c.service(s)
		if err != nil {
			return nil, keyError(s.Name, key, err)
		}
		all = append(all, converted)
	}
	return all, nil
}

func (c *converter) checkSize() error {
	servers, limit := 0, c.options.MaxServers
	for _, s := range c.running {
		if c.kindOf(s.Name) == Server {
			servers += s.GetScale()
		}
	}
	if limit > 0 && servers > limit {
		return fmt.Errorf("services: %d are servers, and the limit is %d; "+
			"in a scenario file, list some under compose.without, compose.clients or compose.once", servers, limit)
	}
	return nil
}

var digits = regexp.MustCompile(`\d+`)

// compareNames puts node2 before node10.
func compareNames(a, b string) int {
	pad := func(number string) string { return fmt.Sprintf("%020s", number) }
	return cmp.Or(strings.Compare(digits.ReplaceAllStringFunc(a, pad), digits.ReplaceAllStringFunc(b, pad)), strings.Compare(a, b))
}

func (c *converter) isAwaited(name, condition string) bool {
	return slices.ContainsFunc(c.running, func(s types.ServiceConfig) bool { return s.DependsOn[name].Condition == condition })
}

func (c *converter) kindOf(name string) Kind {
	switch {
	case slices.Contains(c.options.Once, name) || c.isAwaited(name, types.ServiceConditionCompletedSuccessfully):
		return Once
	case slices.Contains(c.options.Clients, name):
		return Client
	}
	return Server
}

// service returns the key that is wrong with its error.
func (c *converter) service(s types.ServiceConfig) (converted *Service, key string, err error) {
	image, key, err := c.image(s)
	if err != nil {
		return nil, key, err
	}
	spec, err := container.New(image)
	if err != nil {
		return nil, "image", err
	}
	converted = &Service{
		Name:          s.Name,
		kind:          c.kindOf(s.Name),
		references:    c.references[s.Name],
		dependsOn:     sorting.Keys(s.DependsOn),
		healthAwaited: c.isAwaited(s.Name, types.ServiceConditionHealthy),
	}
	converted.shared, err = c.mountVolumes(spec, s)
	if err != nil {
		return nil, "volumes", fmt.Errorf("%w; %s", err, leaveOut)
	}
	if key, err := c.mountOthers(spec, s); err != nil {
		return nil, key, err
	}
	if err := checkNesting(spec, s, converted.shared); err != nil {
		return nil, "volumes", err
	}
	if key, err := setProcess(spec, s); err != nil {
		return nil, key, err
	}
	setChecks(spec, s, converted.healthAwaited)
	spec.Secrets = c.secretsOf(s)
	if converted.healthAwaited && spec.Health == nil {
		return nil, "healthcheck", errors.New("another service waits for service_healthy, but neither the service nor its image has a health check")
	}
	converted.program, converted.Containers = programOf(spec, s.Name), c.replicas(spec, s)
	return converted, "", nil
}

// image looks for one that is only built under the name that Compose gives it.
func (c *converter) image(s types.ServiceConfig) (m *container.Image, key string, err error) {
	local := s.Image == "" || s.PullPolicy == types.PullPolicyNever || s.PullPolicy == types.PullPolicyBuild
	m, err = c.options.Open(cmp.Or(s.Image, c.file.Name+"-"+strings.ToLower(s.Name)), c.file.WorkingDir, local)
	if err != nil && s.Image == "" { // podman-compose and the first Compose use an underscore
		if built, err := c.options.Open(c.file.Name+"_"+strings.ToLower(s.Name), c.file.WorkingDir, local); err == nil {
			return built, "", nil
		}
	}
	if err != nil && s.Build != nil {
		return nil, "build", fmt.Errorf("zoobreak builds no image, so run docker compose build first (%w)", err)
	}
	return m, "image", err
}

func setProcess(spec *container.Spec, s types.ServiceConfig) (key string, err error) {
	for _, name := range sorting.Keys(s.Environment) {
		spec.Env = slices.DeleteFunc(spec.Env, func(entry string) bool { return strings.HasPrefix(entry, name+"=") })
		if value := s.Environment[name]; value != nil { // otherwise the variable is unset, even if the image has it
			spec.Env = append(spec.Env, name+"="+*value)
		}
	}
	spec.WorkDir, spec.User = path.Join("/", cmp.Or(s.WorkingDir, spec.WorkDir)), cmp.Or(s.User, spec.User)
	spec.HasInit = s.Init != nil && *s.Init
	if _, err := spec.Account(); err != nil {
		return "user", err
	}
	spec.StopGrace = (*time.Duration)(s.StopGracePeriod)
	if s.Deploy != nil && s.Deploy.UpdateConfig != nil {
		spec.UpdateOrder = container.UpdateOrder(cmp.Or(s.Deploy.UpdateConfig.Order, string(container.StopFirst)))
	}
	if err := spec.SetStopSignal(s.StopSignal); err != nil {
		return "stop_signal", err
	}
	return "command", spec.SetCommand(s.Entrypoint, s.Command)
}

// setChecks sets what shows that the service is up.
func setChecks(spec *container.Spec, s types.ServiceConfig, healthAwaited bool) {
	spec.Health = healthOf(s.HealthCheck, spec.Health)
	ports := portsOf(s)
	if ports != nil {
		spec.Ports = ports
	}
	spec.Retries, spec.Repeats = restartCondition(s) != "none", restartCondition(s) == "any"
	spec.HasPolicy, spec.MaxRetries = true, maxRetries(s)
	// A job often has the image of a server, and with it a health check that says nothing about the job.
	hasOwnCheck := spec.Health != nil && (s.HealthCheck != nil || healthAwaited)
	spec.MayFinish = ports == nil && !hasOwnCheck && !spec.Repeats
}

// healthOf takes what a service leaves out from the check of its image. Each of the three may be nil.
func healthOf(own *types.HealthCheckConfig, ofImage *container.Health) *container.Health {
	if own == nil {
		return ofImage
	}
	if own.Disable {
		return nil
	}
	var test []string
	var timeout time.Duration
	if ofImage != nil {
		test, timeout = slices.Concat([]string{"CMD"}, ofImage.Args), ofImage.Timeout
	}
	if len(own.Test) > 0 {
		test = own.Test
	}
	if own.Timeout != nil {
		timeout = time.Duration(*own.Timeout)
	}
	health := container.NewHealth(test, timeout)
	if len(own.Test) == 0 && ofImage != nil {
		health.InShell = ofImage.InShell
	}
	if ofImage != nil {
		health.SetLimits(ofImage.Retries, ofImage.Interval, ofImage.StartPeriod)
	}
	health.SetLimits(int(orZero(own.Retries)), time.Duration(orZero(own.Interval)), time.Duration(orZero(own.StartPeriod)))
	if health != nil && ofImage != nil && ofImage.Retries == 0 { // its unknown settings may allow more time
		health.Retries = 0
	}
	return health
}

func orZero[T uint64 | types.Duration](p *T) T { return *cmp.Or(p, new(T)) }

// portsOf returns the ports of TCP that a service publishes or exposes.
func portsOf(s types.ServiceConfig) (ports []uint16) {
	all := slices.Clone(s.Ports)
	for _, text := range s.Expose {
		exposed, _ := types.ParsePortConfig(text) // it may be a range; a port only hints at when the service is up
		all = append(all, exposed...)
	}
	for _, p := range all {
		if p.Protocol != "udp" {
			ports = append(ports, uint16(p.Target))
		}
	}
	return ports
}

// restartCondition returns after which exits Docker would start the service again: any, on-failure or none.
func restartCondition(s types.ServiceConfig) string {
	switch {
	case s.Deploy != nil && s.Deploy.RestartPolicy != nil:
		return cmp.Or(s.Deploy.RestartPolicy.Condition, "any")
	case s.Restart == types.RestartPolicyAlways || s.Restart == types.RestartPolicyUnlessStopped:
		return "any"
	case strings.HasPrefix(s.Restart, types.RestartPolicyOnFailure):
		return "on-failure"
	}
	return "none"
}

// maxRetries returns 0 for no limit. Compose also reads a count that is no number so.
func maxRetries(s types.ServiceConfig) int {
	if s.Deploy != nil && s.Deploy.RestartPolicy != nil {
		return int(orZero(s.Deploy.RestartPolicy.MaxAttempts))
	}
	_, count, _ := strings.Cut(s.Restart, ":")
	n, _ := strconv.Atoi(strings.TrimSpace(count))
	return n
}

func (c *converter) replicas(spec *container.Spec, s types.ServiceConfig) (all container.Group) {
	for i := 1; i <= s.GetScale(); i++ {
		one := *spec
		one.Name, one.HostName = s.Name, s.Hostname
		if s.GetScale() > 1 {
			one.Name = fmt.Sprint(s.Name, "-", i)
		}
		one.Aliases = append(c.aliases(s), cmp.Or(s.ContainerName, fmt.Sprintf("%s-%s-%d", c.file.Name, s.Name, i)))
		all = append(all, &one)
	}
	return all
}
