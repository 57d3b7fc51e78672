//go:build system

package test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// configured is a fence with the configuration of a proxy.
var configured = regexp.MustCompile("(?ms)^```(?:nginx|haproxy)\n((?:upstream|defaults)\\b.*?)^```$")

// Without this a proxy does not start with the lines that the page gives for it.
func TestSystemProxiesAcceptDocumentedConfig(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../docs/operations/security.md")
	if err != nil {
		t.Fatal(err)
	}
	found := configured.FindAllStringSubmatch(string(page), -1)
	if len(found) != 2 {
		t.Fatalf("the page has %d configurations, want nginx's and HAProxy's", len(found))
	}
	dir := t.TempDir()
	said(t, binary(t), "cluster", "certs", dir, "shop") // any certificate will do
	said(t, "sh", "-c", "cat "+dir+"/shop.crt "+dir+"/shop.key >"+dir+"/shop.pem")
	here := strings.NewReplacer("/etc/nginx", dir, "/etc/haproxy", dir)
	nginx := "pid " + dir + "/pid;\nerror_log " + dir + "/log;\nevents {}\nhttp {\naccess_log off;\n"
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		nginx += kind + "_temp_path " + dir + "/" + kind + ";\n"
	}
	for program, conf := range map[string]string{"nginx": nginx + here.Replace(found[0][1]) + "}\n", "haproxy": here.Replace(found[1][1])} {
		file := filepath.Join(dir, program)
		if err := os.WriteFile(file, []byte(conf), 0o600); err != nil {
			t.Fatal(err)
		}
		system, err := filepath.Abs("../bin/system")
		if err != nil {
			t.Fatal(err)
		}
		args := map[string][]string{"nginx": {"-t", "-c"}, "haproxy": {"-c", "-f"}}[program]
		cmd := exec.Command(filepath.Join(system, "usr/sbin", program), append(args, file)...)
		cmd.Env = append(os.Environ(), "LD_LIBRARY_PATH="+filepath.Join(system, "usr/lib/x86_64-linux-gnu"))
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", program, err, out)
		}
	}
}
