//go:build system

package test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

// deployed are the settings of each node, as a file for containers gives them.
type deployed map[string][]string

// composed reads packaging/compose.yaml: its variables are settings.
func composed(t *testing.T) deployed {
	t.Helper()
	var file struct {
		Services map[string]struct{ Environment map[string]string }
	}
	text, err := os.ReadFile("../packaging/compose.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &file)
	}
	if err != nil {
		t.Fatal(err)
	}
	nodes := deployed{}
	for name, s := range file.Services {
		for variable, value := range s.Environment {
			if !strings.HasPrefix(variable, "SCRIP_APP_") { // the tests have their own
				flag := strings.ReplaceAll(strings.ToLower(strings.TrimPrefix(variable, "SCRIP_")), "_", "-")
				nodes[name] = append(nodes[name], "--"+flag+"="+value)
			}
		}
	}
	return nodes
}

// orchestrated reads packaging/kubernetes.yaml, and makes the certificates that it wants.
func orchestrated(t *testing.T) deployed {
	t.Helper()
	text, err := os.ReadFile("../packaging/kubernetes.yaml")
	if err != nil {
		t.Fatal(err)
	}
	certificates := t.TempDir()
	said(t, binary(t), "cluster", "certs", certificates, "scrip-0", "scrip-1", "scrip-2", "scrip-peak-0")
	nodes := deployed{}
	for _, document := range bytes.Split(text, []byte("\n---\n")) {
		var set struct {
			Kind     string
			Metadata struct{ Name string }
			Spec     struct {
				Replicas int
				Template struct {
					Spec struct{ Containers []struct{ Args []string } }
				}
			}
		}
		if err := yaml.Unmarshal(document, &set); err != nil {
			t.Fatal(err)
		}
		if set.Kind != "StatefulSet" {
			continue
		}
		for i := range max(set.Spec.Replicas, 1) { // Kubernetes defaults to one
			name := fmt.Sprint(set.Metadata.Name, "-", i)
			for _, arg := range set.Spec.Template.Spec.Containers[0].Args[1:] { // behind serve
				arg = strings.ReplaceAll(arg, "$(POD_NAME)", name)
				nodes[name] = append(nodes[name], strings.Replace(arg, "/certificates", certificates, 1))
			}
		}
	}
	if len(nodes) != 4 {
		t.Fatalf("the manifest has not three nodes and one without a vote: %v", nodes)
	}
	return nodes
}

// installed reads the settings that a page has for the first of three installed services.
func installed(t *testing.T) deployed {
	t.Helper()
	page, err := os.ReadFile("../docs/operations/install.md")
	if err != nil {
		t.Fatal(err)
	}
	var settings map[string]string
	for _, s := range snippets(string(page)) {
		if s.language == "yaml" {
			if err := yaml.Unmarshal([]byte(s.text), &settings); err != nil {
				t.Fatal(err)
			}
		}
	}
	if settings["node-id"] != "n1" {
		t.Fatalf("the page has no settings of the first node: %v", settings)
	}
	certificates := t.TempDir()
	said(t, binary(t), "cluster", "certs", certificates, "n1", "n2", "n3")
	nodes, machine := deployed{}, regexp.MustCompile(`10\.0\.0\.(\d):`)
	for _, name := range []string{"n1", "n2", "n3"} {
		for setting, value := range settings {
			switch setting {
			case "node-id":
				value = name
			case "join":
				value = machine.ReplaceAllString(value, "n$1:")
			}
			value = strings.Replace(value, "/n1.", "/"+name+".", 1)
			nodes[name] = append(nodes[name], "--"+setting+"="+strings.Replace(value, "/etc/scrip", certificates, 1))
		}
	}
	return nodes
}

// Without it: the files for containers and services start three nodes that never find each other.
func TestSystemDeployments(t *testing.T) {
	t.Parallel()
	for file, nodes := range map[string]deployed{"compose": composed(t), "kubernetes": orchestrated(t), "systemd": installed(t)} {
		t.Run(file, func(t *testing.T) { nodes.serve(t) })
	}
}

// hosts are the names that containers have for each other.
var hosts = regexp.MustCompile(`(n\d|scrip(-peak)?-\d\.scrip-nodes):8082`)

// serve starts the nodes on this machine, each with addresses for what its container has.
func (d deployed) serve(t *testing.T) {
	s := newShift(t)
	var script, first string
	for name, flags := range d {
		line := "scrip serve --data " + name
		for _, f := range flags {
			setting, _, _ := strings.Cut(f, "=")
			switch setting {
			case "--data":
				continue
			case "--http-addr", "--cluster-addr", "--ops-addr":
				f = setting + "=" + s.port(setting+name)
			default:
				f = hosts.ReplaceAllStringFunc(f, func(host string) string {
					node, _, _ := strings.Cut(strings.TrimSuffix(host, ":8082"), ".")
					return s.port("--cluster-addr" + node)
				})
			}
			line += " '" + f + "'"
		}
		script, first = script+line+" &\n", name
	}
	s.run(script)
	eventually(t, "all nodes to be well", func() bool {
		status := exec.CommandContext(t.Context(), binary(t), "cluster", "status", "-o", "json", "--data", filepath.Join(s.dir, first)) // as somebody in the container asks
		status.Env = environment()
		text, err := status.Output()
		var all opsapi.ClusterStatus
		return err == nil && json.Unmarshal(text, &all) == nil && isWell(&all, len(d))
	})
	if res, err := http.Get("http://" + s.port("--ops-addr"+first) + "/cluster"); err != nil {
		t.Error(err)
	} else if res.Body.Close(); res.StatusCode != http.StatusUnauthorized {
		t.Errorf("whoever reaches the operators' port gets %d", res.StatusCode)
	}
	cl := clientOf(t, "http://"+s.port("--http-addr"+first), &http.Transport{DisableKeepAlives: true}, client.Retry{Attempts: 20})
	if _, err := cl.Project(t.Context()); err != nil {
		t.Errorf("the first key does not open node %s: %v", first, err)
	}
}
