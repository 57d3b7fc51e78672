package released

import (
	"crypto/sha256"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

func checkUpgrade(t *testing.T, check engine.UpgradeCheck) (settings []string) {
	t.Helper()

	check.TempDir, check.Logger = t.TempDir(), slog.New(slog.DiscardHandler)

	changes, err := engine.CheckUpgrade(t.Context(), check)
	if err != nil {
		t.Fatal(err)
	}

	if left, err := os.ReadDir(check.TempDir); len(left) > 0 || err != nil {
		t.Errorf("left behind: %v, %v", left, err)
	}

	for _, c := range changes {
		settings = append(settings, c.Setting+": "+c.Was)
	}

	return slices.Sorted(slices.Values(settings))
}

func fileDigests(t *testing.T, dir string) map[string][sha256.Size]byte {
	t.Helper()

	digests := map[string][sha256.Size]byte{}

	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}

		content, err := os.ReadFile(path)
		digests[path] = sha256.Sum256(content)

		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return digests
}

func TestCheckListsWhatTheUpgradeAudits(t *testing.T) {
	t.Parallel()

	dir := unpackFixture(t, "settings-v1.7.0")
	before := fileDigests(t, dir)

	want := []string{"cancel_rolls_back: false", "compatibility: v1.1.0", "defaults: scrip", "import_compatibility: v1.5.0",
		"pricing_compatibility: v1.5.0", "questions_stop_imports: false", "repricing: fresh",
		"sessions_take_over: false", "stacking_rules.gift_cards: REQUESTED_ORDER"}
	if got := checkUpgrade(t, engine.UpgradeCheck{Dir: dir}); !slices.Equal(got, want) {
		t.Errorf("check = %q, want %q", got, want)
	}

	if !maps.Equal(fileDigests(t, dir), before) {
		t.Error("the check changed the directory")
	}

	a := serveVariants(t, dir)
	if got := slices.Sorted(slices.Values(a.removedSettings("project"))); !slices.Equal(got, want) {
		t.Errorf("audit log = %q, want %q", got, want)
	}

	a.node.stop()

	if got := checkUpgrade(t, engine.UpgradeCheck{Dir: dir}); len(got) > 0 {
		t.Errorf("check after the upgrade = %q, want nothing", got)
	}
}

func TestCheckOfABackupAgreesWithThatOfANode(t *testing.T) {
	eachRelease(t, "cluster", func(t *testing.T, r *release) {
		dir, backup := filepath.Join(t.TempDir(), "data"), filepath.Join(t.TempDir(), "backup")
		unpack(t, filepath.Join(r.folder, clusterNames[0]+".tar.gz"), dir)
		unpack(t, filepath.Join(r.folder, "backup.tar.gz"), backup)

		ofNode := checkUpgrade(t, engine.UpgradeCheck{Dir: dir})
		ofBackup := checkUpgrade(t, engine.UpgradeCheck{Backup: engine.RestoreConfig{From: backup}})

		if !slices.Equal(ofNode, ofBackup) {
			t.Errorf("node: %q, backup: %q", ofNode, ofBackup)
		}
	})
}

func TestCheckNamesTheOffersThatChange(t *testing.T) {
	t.Parallel()

	dir := filepath.Join(t.TempDir(), "data")
	unpack(t, filepath.Join("testdata", "v1.7.0-defaults", "data.tar.gz"), dir)

	changes, err := engine.CheckUpgrade(t.Context(), engine.UpgradeCheck{Dir: dir, TempDir: t.TempDir(), Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}

	var offers []string

	for _, c := range changes {
		if c.Object == "offer" {
			offers = append(offers, c.Was+": "+c.Name)
		}
	}

	// Used and expired codes do not count, nor does the row of the newer list.
	want := []string{
		"1: first",
		"1: Codes with a discount of their own: 2 (FIRST-ITEMS, FIRST-TEN)",
		"2: Codes with a discount of their own: 1 (SECOND-ITEMS)",
		"lowest: Tea (price:tea:2020-01-01)",
	}
	if !slices.Equal(offers, want) {
		t.Errorf("offers = %q, want %q", offers, want)
	}

	a := apiClient{t, open(t, dir, time.Date(2027, 1, 6, 0, 0, 0, 0, time.UTC), nil), appID, appToken}
	if audited := a.removedSettings("offer"); len(audited) != len(want) {
		t.Errorf("audit log = %q, want %d entries", audited, len(want))
	}
}
