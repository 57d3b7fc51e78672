package packaging

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"testing"

	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	strict "sigs.k8s.io/yaml"
)

func TestPodsHaveABackupAndATemporaryDirectory(t *testing.T) {
	text, err := os.ReadFile("../../packaging/kubernetes.yaml")
	if err != nil {
		t.Fatal(err)
	}

	for document := range bytes.SplitSeq(text, []byte("\n---\n")) {
		if !bytes.Contains(document, []byte("\nkind: StatefulSet\n")) {
			continue
		}

		var set apps.StatefulSet
		if err := strict.UnmarshalStrict(document, &set); err != nil {
			t.Fatal(err)
		}

		c := set.Spec.Template.Spec.Containers[0]
		if !slices.ContainsFunc(c.VolumeMounts, func(m core.VolumeMount) bool { return m.MountPath == "/tmp" && !m.ReadOnly }) {
			t.Errorf("%s has no writable /tmp", set.Name)
		}
		if !slices.ContainsFunc(c.EnvFrom, func(e core.EnvFromSource) bool { return e.SecretRef != nil && e.SecretRef.Name == "scrip-backup" }) {
			t.Errorf("%s does not read the backup settings", set.Name)
		}
	}
}

func TestImageHasATemporaryDirectory(t *testing.T) {
	text, err := os.ReadFile("../../packaging/Dockerfile")
	if err != nil {
		t.Fatal(err)
	}

	if !regexp.MustCompile("\nCOPY --chown=65532:65532 .* /tmp/\n").Match(text) {
		t.Error("the image has no /tmp that its user owns")
	}
}
