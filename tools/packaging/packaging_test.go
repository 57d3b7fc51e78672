package packaging

import (
	"bytes"
	"errors"
	"io"
	"os"
	"reflect"
	"regexp"
	"testing"

	"github.com/compose-spec/compose-go/v2/schema"
	"go.yaml.in/yaml/v4"
	apps "k8s.io/api/apps/v1"
	scaling "k8s.io/api/autoscaling/v2"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	policy "k8s.io/api/policy/v1"
	strict "sigs.k8s.io/yaml"
)

// kubernetesKinds are the objects that the manifest may have, as Kubernetes itself reads them.
func kubernetesKinds() map[string]any {
	return map[string]any{
		"v1 Service": new(core.Service), "apps/v1 StatefulSet": new(apps.StatefulSet),
		"autoscaling/v2 HorizontalPodAutoscaler": new(scaling.HorizontalPodAutoscaler),
		"policy/v1 PodDisruptionBudget":          new(policy.PodDisruptionBudget), "networking.k8s.io/v1 NetworkPolicy": new(networking.NetworkPolicy),
	}
}

// Without it: a field in the wrong place, or with a wrong name, is found by whoever starts the
// cluster, or by nobody.
func TestKubernetesReadsTheManifest(t *testing.T) {
	text, err := os.ReadFile("../../packaging/kubernetes.yaml")
	if err != nil {
		t.Fatal(err)
	}
	seen, sets := map[string]bool{}, map[string]bool{}
	for _, document := range bytes.Split(text, []byte("\n---\n")) {
		var head struct{ APIVersion, Kind string }
		if err := strict.Unmarshal(document, &head); err != nil {
			t.Fatal(err)
		}
		kind := head.APIVersion + " " + head.Kind
		into := kubernetesKinds()[kind]
		if into == nil {
			t.Errorf("a %s is not checked", kind)
			continue
		}
		seen[kind] = true
		if err := strict.UnmarshalStrict(document, into); err != nil {
			t.Errorf("%s: %v", kind, err)
		}
		switch o := into.(type) {
		case *apps.StatefulSet:
			judgePods(t, o)
			checkRollout(t, o)
			sets[o.Name] = true
		case *scaling.HorizontalPodAutoscaler:
			if !sets[o.Spec.ScaleTargetRef.Name] {
				t.Errorf("there is no set %s for the autoscaler", o.Spec.ScaleTargetRef.Name)
			}
		}
	}
	if len(seen) != len(kubernetesKinds()) {
		t.Errorf("the manifest has only %v", seen)
	}
}

// checkRollout verifies that applying the manifest cannot cost quorum or capacity.
func checkRollout(t *testing.T, s *apps.StatefulSet) {
	t.Helper()
	pod := &s.Spec.Template.Spec
	c := &pod.Containers[0]
	if !regexp.MustCompile(`:v\d+\.\d+\.\d+$`).MatchString(c.Image) {
		t.Errorf("%s: the image %s is not pinned", s.Name, c.Image)
	}
	for _, v := range pod.Volumes {
		if v.EmptyDir != nil && c.Resources.Requests.StorageEphemeral().Cmp(*v.EmptyDir.SizeLimit) < 0 {
			t.Errorf("%s: no storage is requested for the volume %s", s.Name, v.Name)
		}
	}
	if s.Labels["vote"] == "no" {
		if s.Spec.Replicas != nil {
			t.Errorf("%s: replicas overrides the autoscaler", s.Name)
		}
		return
	}
	if s.Spec.UpdateStrategy.Type != apps.OnDeleteStatefulSetStrategyType {
		t.Errorf("%s: Kubernetes restarts voters without checking the quorum", s.Name)
	}
	voters := pod.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0].LabelSelector
	if spread := pod.TopologySpreadConstraints[0].LabelSelector; !reflect.DeepEqual(spread, voters) {
		t.Errorf("%s: the zone spread selects %v, want only voters", s.Name, spread)
	}
}

// judgePods finds names that lead nowhere.
func judgePods(t *testing.T, s *apps.StatefulSet) {
	t.Helper()
	pod := &s.Spec.Template
	if s.Spec.Selector.MatchLabels["app"] != pod.Labels["app"] {
		t.Error("the set does not select its own pods")
	}
	volumes, ports := map[string]bool{}, map[string]bool{}
	for _, v := range pod.Spec.Volumes {
		volumes[v.Name] = true
	}
	for _, v := range s.Spec.VolumeClaimTemplates {
		volumes[v.Name] = true
	}
	c := &pod.Spec.Containers[0]
	for _, m := range c.VolumeMounts {
		if !volumes[m.Name] {
			t.Errorf("there is no volume %s", m.Name)
		}
	}
	for _, p := range c.Ports {
		ports[p.Name] = true
	}
	for _, probe := range []*core.Probe{c.LivenessProbe, c.ReadinessProbe} {
		if !ports[probe.HTTPGet.Port.String()] {
			t.Errorf("a probe asks the port %s", &probe.HTTPGet.Port)
		}
	}
}

// Without it: `docker compose up` ends with an error about the file.
func TestComposeReadsTheFile(t *testing.T) {
	f, err := os.Open("../../packaging/compose.yaml")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }() // it was only read
	d := yaml.NewDecoder(f)
	var project map[string]any
	if err := d.Decode(&project); err != nil {
		t.Fatal(err)
	}
	if err := schema.Validate(project); err != nil {
		t.Error(err)
	}
	if err := d.Decode(new(any)); !errors.Is(err, io.EOF) {
		t.Errorf("behind the end: %v", err)
	}
	project["services"].(map[string]any)["n1"].(map[string]any)["port"] = 1
	if schema.Validate(project) == nil {
		t.Error("a field that does not exist is taken")
	}
}

// Without it: customers see errors at each planned restart, or a server that ended stays down until somebody is awake.
func TestPackagesStopInTwoSteps(t *testing.T) {
	f := func(file, line string, times int) {
		t.Helper()
		text, err := os.ReadFile("../../packaging/" + file)
		if n := bytes.Count(text, []byte(line)); err != nil || n != times {
			t.Errorf("%s has %q %d times, want %d: %v", file, line, n, times, err)
		}
	}
	f("scrip.service", "\nRestart=always\n", 1)
	f("scrip.yaml", "\nstop-after: 5s\n", 1)
	f("compose.yaml", "\n  SCRIP_STOP_AFTER: 5s", 1)
	f("kubernetes.yaml", "  - --stop-after=5s\n", 2) // nodes with a vote, and those without
}
